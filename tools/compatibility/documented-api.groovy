// Reduces japicmp's comparison to the lines of the newest baseline's api.txt. See README.md.
import japicmp.model.JApiChangeStatus

def baselines = new File(System.getProperty('maven.multiModuleProjectDirectory'), 'tools/compatibility/baselines')
def newest = new File(baselines, 'releases.txt').readLines().last().split(' ')[1]
def documented = new File(baselines, "$newest/api.txt").readLines().toSet()

// The plugin ignores the list that a script returns, so its own is changed.
jApiClasses.retainAll { it.fullyQualifiedName in documented }
jApiClasses.each { type ->
  // A new abstract method breaks the implementations of applications, so new members are compared too.
  def isFree = { member, name ->
    member.changeStatus != JApiChangeStatus.NEW && !(type.fullyQualifiedName + '#' + name in documented)
  }
  type.methods.removeAll { isFree(it, it.name) }
  type.fields.removeAll { isFree(it, it.name) }
  type.constructors.removeAll { isFree(it, 'new') }
}
return jApiClasses
