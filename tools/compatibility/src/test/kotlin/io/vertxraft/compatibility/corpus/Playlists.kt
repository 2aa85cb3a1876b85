package io.vertxraft.compatibility.corpus

import io.vertxraft.app.Query
import io.vertxraft.app.RaftModel
import io.vertxraft.app.Write

/** Puts the tracks of a library into playlists, which Kotlin's builders and operators create. */
class Playlists : Sample {
  enum class Genre { JAZZ, ROCK, FOLK }

  data class Track(val title: String, val genre: Genre, var plays: Int = 0)

  class State {
    val library = sortedMapOf<String, Track>(compareBy<String> { it.length }.thenBy { it })
    var playlists: Map<String, List<Track>> = emptyMap()
    var byGenre: Map<Genre, List<Track>> = mapOf()
  }

  data class Import(val title: String, val genre: Genre = Genre.JAZZ) : Write<Int>

  data class Compile(val name: String, val titles: List<String>) : Write<Int>

  data class Play(val playlist: String) : Write<List<Int>>

  data object Library : Query<List<Track>>

  data object Genres : Query<Map<Genre, Int>>

  override fun model(): RaftModel<*> =
    RaftModel.json(State::class.java, ::State)
      .write("import", Import::class.java) { state, (title, genre), _ ->
        state.library[title] = Track(title, genre)
        state.byGenre = state.library.values.groupBy { it.genre }
        state.library.size
      }
      .write("compile", Compile::class.java) { state, (name, titles), _ ->
        state.playlists += name to buildList { titles.mapNotNullTo(this) { state.library[it] } }
        state.playlists.size
      }
      .write("play", Play::class.java) { state, play, _ ->
        state.playlists.getValue(play.playlist).map { ++it.plays }
      }
      .query("library", Library::class.java) { state, _ -> state.library.values.toList() }
      .query("genres", Genres::class.java) { state, _ ->
        state.byGenre.mapValues { (_, tracks) -> tracks.sumOf { it.plays } }
      }

  override fun writes(): List<Write<*>> =
    listOf(
      Import("Autumn"),
      Import("Zinc", Genre.ROCK),
      Compile("morning", listOf("Zinc", "Autumn", "Zinc")),
      Play("morning"),
      Import("Meadows", Genre.FOLK),
      Compile("silence", emptyList()),
      Play("morning"),
      Play("silence"),
    )

  override fun queries(): List<Query<*>> = listOf(Library, Genres)
}
