package io.vertxraft.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What an entry says of the members has to be readable by every later version. */
class MembershipCodecTest {
  private static final MembershipEntry SETTLED =
      new MembershipEntry(
          0x0123456789abcdefL,
          List.of(
              MembershipEntry.Member.voter("n1", 0xa1, "kölner-host", 65_535, 200),
              MembershipEntry.Member.voter("n2", 0, "::1", 7_101, 0)));

  private static MembershipEntry decode(byte[] payload) {
    return MembershipCodec.decode(ByteBuffer.wrap(payload));
  }

  @Test
  void encodingRoundTrips() {
    MembershipEntry.Member n2 = SETTLED.member("n2");
    List<MembershipEntry> all = new ArrayList<>(List.of(SETTLED, SETTLED.with(n2.replacedBy(-5))));
    for (MembershipEntry.Seat wish : MembershipEntry.Seat.values()) {
      all.add(SETTLED.with(n2.wished(wish)));
      all.add(SETTLED.with(n2.wished(wish).seated(MembershipEntry.Seat.LEARNER, true)));
    }
    all.add(
        new MembershipEntry(
                7,
                new MembershipEntry.Change(812, -3, 60_000),
                MembershipEntry.Ended.NONE,
                SETTLED.members())
            .ended(MembershipEntry.Outcome.GIVEN_UP, "n4 schweigt für immer"));

    assertThat(all).allMatch(entry -> decode(MembershipCodec.encode(entry)).equals(entry));
  }

  @Test
  void theFormatOfVersionOneIsFixed() {
    MembershipEntry one =
        new MembershipEntry(
            7, List.of(MembershipEntry.Member.voter("n1", 5, "h", 258, 3).replacedBy(9)));

    assertThat(HexFormat.of().formatHex(MembershipCodec.encode(one)))
        .isEqualTo(
            ("01010000" + "00".repeat(20) + "00".repeat(19))
                + ("0001" + "00026e31" + "0000000000000009" + "000168" + "0102" + "03" + "30")
                + "0000000000000007");
  }

  /** Earlier releases ignore unknown flags, and would take a witness for a data member. */
  @Test
  void onlyAnEntryWithAWitnessHasVersionThree() {
    MembershipEntry witnessed = SETTLED.with(SETTLED.member("n2").asWitness(true).replacedBy(5));
    byte[] encoded = MembershipCodec.encode(witnessed);

    assertThat(encoded[0]).isEqualTo((byte) 3);
    assertThat(decode(encoded)).isEqualTo(witnessed);
    assertThat(decode(encoded).member("n2").witness()).isTrue();
    assertThat(MembershipCodec.encode(SETTLED)[0]).isEqualTo((byte) 1);
  }

  @Test
  void theEncodingOfANewerVersionIsRefused() {
    byte[] newerFormat = MembershipCodec.encode(SETTLED);
    newerFormat[0] = 4;
    byte[] newerPhase = MembershipCodec.encode(SETTLED);
    newerPhase[1] = 4;

    assertThatThrownBy(() -> decode(newerFormat)).hasMessageContaining("update this member");
    assertThatThrownBy(() -> decode(newerPhase)).hasMessageContaining("update this member");
  }

  @Test
  void aForceRecoveredGroupKeepsItsFormerIdentity() {
    MembershipEntry once =
        SETTLED.beginningAnew(
            SETTLED.groupId(), 7, MembershipEntry.Member.voter("n1", 5, "h", 1, 1));
    MembershipEntry twice =
        once.beginningAnew(7, 8, MembershipEntry.Member.voter("n1", 5, "h", 1, 1));

    MembershipEntry read =
        decode(MembershipCodec.encode(twice.ended(MembershipEntry.Outcome.DONE, "")));
    assertThat(read.groupId()).isEqualTo(8);
    assertThat(read.ancestry().epoch()).isEqualTo(2);
    assertThat(read.ancestry().leftBehind(SETTLED.groupId())).isTrue();
    assertThat(read.ancestry().leftBehind(7)).isTrue();
    assertThat(read.ancestry().leftBehind(8)).isFalse();
    assertThat(read.configuration()).hasToString("[n1]");
  }

  @Test
  void aPayloadTruncatedAtAnyPositionIsRefused() {
    byte[] payload = MembershipCodec.encode(SETTLED);
    for (int length = 0; length < payload.length; length++) {
      byte[] cut = Arrays.copyOf(payload, length);
      assertThatThrownBy(() -> decode(cut)).isInstanceOf(CorruptEntryException.class);
    }
  }
}
