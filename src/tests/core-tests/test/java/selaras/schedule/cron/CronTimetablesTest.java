package selaras.schedule.cron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.schedule.Timetable;
import selaras.schedule.Timetables;
import selaras.schedule.Timing;

class CronTimetablesTest {
  private final Timetables timetables = new CronTimetables();

  /** Returns the next times with their offsets. */
  private List<OffsetDateTime> times(String cron, String zone, OffsetDateTime after, int count) {
    Timetable timetable = timetables.of(new Timing.Cron(cron, ZoneId.of(zone)));
    return LongStream.iterate(after.toInstant().toEpochMilli(), timetable::after)
        .skip(1)
        .limit(count)
        .mapToObj(it -> OffsetDateTime.ofInstant(Instant.ofEpochMilli(it), ZoneId.of(zone)))
        .toList();
  }

  /** Each case has the expression, the zone, the month, a start, and the times that follow. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          30 2 * * *      | Europe/Berlin       | 2027-03 | 27T02:30+01:00 28T03:00+02:00 29T02:30+02:00
          30 2 * * *      | Europe/Berlin       | 2027-03 | 28T01:59:59.999+01:00 28T03:00+02:00
          0,30 2,3 * * *  | Europe/Berlin       | 2027-03 | 28T00:00+01:00 28T03:00+02:00 28T03:30+02:00
          30 * * * *      | Europe/Berlin       | 2027-03 | 28T01:00+01:00 28T01:30+01:00 28T03:30+02:00
          30 2 * * *      | Europe/Berlin       | 2027-10 | 30T02:30+02:00 31T02:30+02:00
          30 2,4 * * *    | Europe/Berlin       | 2027-10 | 31T02:00+02:00 31T02:30+02:00 31T04:30+01:00
          30 2,4 * * *    | Europe/Berlin       | 2027-10 | 31T02:10+01:00 31T04:30+01:00
          0 2,3 * * *     | Europe/Berlin       | 2027-10 | 31T01:00+02:00 31T02:00+02:00 31T03:00+01:00
          30 0-23 * * *   | Europe/Berlin       | 2027-10 | 31T02:00+02:00 31T02:30+02:00 31T02:30+01:00 31T03:30+01:00
          15 2 * * *      | Australia/Lord_Howe | 2027-10 | 02T02:15+10:30 03T02:30+11:00 04T02:15+11:00
          45 2 * * *      | Australia/Lord_Howe | 2027-10 | 02T02:45+10:30 03T02:45+11:00
          */20 * * * *    | Australia/Lord_Howe | 2027-10 | 03T01:30+10:30 03T01:40+10:30 03T02:40+11:00
          45 1 * * *      | Australia/Lord_Howe | 2027-04 | 03T01:45+11:00 04T01:45+11:00 05T01:45+10:30
          45 * * * *      | Australia/Lord_Howe | 2027-04 | 04T01:00+11:00 04T01:45+11:00 04T01:45+10:30 04T02:45+10:30
          0 0 L * *       | UTC                 | 2028-02 | 01T00:00Z 29T00:00Z
          0 9 ? * mon#2   | UTC                 | 2027-02 | 01T00:00Z 08T09:00Z
          0 9 * * 5L      | UTC                 | 2027-02 | 01T00:00Z 26T09:00Z
          @weekly         | UTC                 | 2027-02 | 01T00:00Z 07T00:00Z 14T00:00Z
          */20 * * * * *  | UTC                 | 2027-02 | 01T00:00:39.5Z 01T00:00:40Z 01T00:01Z
          """)
  void times_areTheExpectedOnes(String cron, String zone, String month, String times) {
    List<OffsetDateTime> all =
        Stream.of(times.split(" ")).map(it -> OffsetDateTime.parse(month + "-" + it)).toList();

    assertThat(times(cron, zone, all.getFirst(), all.size() - 1))
        .isEqualTo(all.subList(1, all.size()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Europe/Berlin", "Australia/Lord_Howe", "America/Santiago"})
  void dailyTime_comesOnceOnEachDayOfAYear_andQuarterHoursStayEven(String zone) {
    LocalDate first = LocalDate.of(2027, 1, 1);
    OffsetDateTime start = first.atStartOfDay(ZoneId.of(zone)).minusSeconds(1).toOffsetDateTime();
    for (String time : List.of("0 0", "45 1", "0 2", "15 2", "30 2", "0 3", "30 23")) {
      assertThat(times(time + " * * *", zone, start, 365).stream().map(OffsetDateTime::toLocalDate))
          .as(time)
          .isEqualTo(first.datesUntil(first.plusYears(1)).toList());
    }
    Instant change = start.toInstant();
    for (int changes = 0; changes < 2; changes++) {
      change = ZoneId.of(zone).getRules().nextTransition(change).getInstant();
      OffsetDateTime before = change.atOffset(ZoneOffset.UTC).minusHours(3);
      List<OffsetDateTime> quarters = times("*/15 * * * *", zone, before, 24);
      for (int i = 0; i < quarters.size(); i++) {
        assertThat(Duration.between(before, quarters.get(i))).hasMinutes(15L * (i + 1));
      }
    }
  }

  /** Compares the days that the library finds with those that a plain test of each day finds. */
  @Test
  void days_areThoseOfTheCalendar() {
    Map<String, Predicate<LocalDate>> cases = new HashMap<>();
    cases.put("* * 0", day -> weekday(day) == 7);
    cases.put("* * 7", day -> weekday(day) == 7);
    cases.put("* * SUN", day -> weekday(day) == 7);
    cases.put("* * 1-5", day -> weekday(day) <= 5);
    cases.put("* * 5-7", day -> weekday(day) >= 5);
    cases.put("* * FRI-SUN", day -> weekday(day) >= 5);
    cases.put("* * SUN-TUE", day -> weekday(day) % 7 <= 2);
    cases.put("* * 0-2", day -> weekday(day) % 7 <= 2);
    cases.put("* * 0-6", day -> true);
    cases.put("* * 0-7", day -> true);
    cases.put("* * 1-7", day -> true);
    cases.put("* * SAT,SUN", day -> weekday(day) >= 6);
    cases.put("* * */2", day -> weekday(day) % 7 % 2 == 0);
    cases.put("* * 1-5/2", day -> weekday(day) <= 5 && weekday(day) % 2 == 1);
    cases.put("* * 0#1", day -> weekday(day) == 7 && day.getDayOfMonth() <= 7);
    cases.put("* * 3#5", day -> weekday(day) == 3 && day.getDayOfMonth() > 28);
    cases.put("* * 0L", day -> weekday(day) == 7 && day.plusWeeks(1).getDayOfMonth() <= 7);
    cases.put("* JAN,7 MON", day -> weekday(day) == 1 && day.getMonthValue() % 6 == 1);
    cases.put("31 * *", day -> day.getDayOfMonth() == 31);
    cases.put("29 2 *", day -> day.getDayOfMonth() == 29 && day.getMonthValue() == 2);
    cases.put("*/10 * *", day -> day.getDayOfMonth() % 10 == 1);
    cases.put("28-31 * *", day -> day.getDayOfMonth() >= 28);
    cases.put("* * 5-7/2", day -> weekday(day) == 5 || weekday(day) == 7);
    cases.put("* * 0-6/3", day -> weekday(day) % 7 % 3 == 0);
    cases.put("* * 1,6-7", day -> weekday(day) == 1 || weekday(day) >= 6);
    cases.put("* * FRIL", day -> weekday(day) == 5 && day.plusWeeks(1).getDayOfMonth() <= 7);
    cases.put("5/10 * *", day -> day.getDayOfMonth() % 10 == 5);
    cases.put("1,10-20/5 * *", day -> Set.of(1, 10, 15, 20).contains(day.getDayOfMonth()));
    cases.put("L-2 * *", day -> day.plusDays(3).getDayOfMonth() == 1);
    cases.put("1 */3 *", day -> day.getDayOfMonth() == 1 && day.getMonthValue() % 3 == 1);
    LocalDate first = LocalDate.of(2027, 1, 1);
    OffsetDateTime start = first.atStartOfDay().atOffset(ZoneOffset.UTC);

    SoftAssertions.assertSoftly(all ->
        cases.forEach((days, test) -> {
          List<LocalDate> expected = first.datesUntil(first.plusYears(2)).filter(test).toList();
          all.assertThatCode(() ->
                  assertThat(times("0 12 " + days, "UTC", start, expected.size()))
                      .extracting(OffsetDateTime::toLocalDate)
                      .isEqualTo(expected))
              .as(days)
              .doesNotThrowAnyException();
        }));
  }

  private static int weekday(LocalDate day) {
    return day.getDayOfWeek().getValue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          * * * *           | must have 5 fields
          0 0 0 * * * 2030  | must have 5 fields
          @reboot           | must have 5 fields
          60 * * * *        | 60
          0 24 * * *        | 24
          */0 * * * *       | not a valid cron expression
          0 22-2 * * *      | not a valid cron expression
          0 0 * * FUNDAY    | not a valid cron expression
          0 0 * * 8         | not a valid cron expression
          0 0 * * 5-2       | not a valid cron expression
          0 0 1,L * *       | is not a list
          0 0 * * L         | is not a list
          0 1,9-3/2 * * *   | runs backwards
          0 0 * * 7/2       | write Sunday as 0
          0 0 5L * *        | not a valid cron expression
          L * * * *         | not a valid cron expression
          0 0 15W * *       | not a valid cron expression
          0 0 30 2 *        | never comes
          0 0 1 * MON       | both a day of the month and a day of the week
          """)
  void wrongExpression_isRefusedWithItsCause(String cron, String cause) {
    assertThatThrownBy(() -> timetables.of(new Timing.Cron(cron, ZoneOffset.UTC)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(cause);
  }

  @Test
  void interval_hasItsMultiplesAsTimes() {
    Timetable timetable = timetables.of(new Timing.Every(Duration.ofSeconds(10)));

    assertThat(LongStream.of(19_999, 20_000).map(timetable::after))
        .containsExactly(20_000L, 30_000L);
  }

  private Optional<String> warning(String cron) {
    return timetables.warning(new Timing.Cron(cron, ZoneOffset.UTC));
  }

  /**
   * Each case has the day of the week, its names in Quartz and here, and its first day of 2027 in
   * both.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          6L    | FRIL    | SATL    | 29 | 30
          6#3   | FRI#3   | SAT#3   | 15 | 16
          2-5   | MON-THU | TUE-FRI | 4  | 1
          1     | SUN     | MON     | 3  | 4
          7     | SAT     | SUN     | 2  | 3
          MON,6 | MON,FRI | MON,SAT | 1  | 2
          2/2   | MON/2   | TUE/2   | 1  | 2
          """)
  void expressionOfQuartz_keepsItsTimes_andHasAWarning(
      String field, String inQuartz, String here, int dayInQuartz, int dayHere) {
    assertThat(warning("0 15 10 ? * " + field).orElseThrow())
        .contains("where %s is %s, but here it is %s;".formatted(field, inQuartz, here));
    assertThat(Stream.of(field, here, inQuartz).map(this::firstDay))
        .containsExactly(dayHere, dayHere, dayInQuartz);
  }

  @Test
  void questionMark_isAcceptedWhereverAStarIs() {
    for (int day = 0; day <= 9; day++) {
      for (String rest :
          List.of(
              "", "L", "#1", "#5", "/1", "/6", "/7", "-7", "-7/3", "-6", "-SUN", ",SUN", ",*/3")) {
        String field = day + rest;
        assertThat(catchThrowable(() -> firstDay(field)) == null)
            .as(field)
            .isEqualTo(
                catchThrowable(
                        () -> timetables.of(new Timing.Cron("0 0 * * " + field, ZoneOffset.UTC)))
                    == null);
      }
    }
  }

  private int firstDay(String dayOfWeek) {
    OffsetDateTime newYear = OffsetDateTime.parse("2027-01-01T00:00Z");
    return times("0 15 10 ? * " + dayOfWeek, "UTC", newYear, 1).getFirst().getDayOfMonth();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0 15 10 * * 6L",
        "15 10 * * 1-5",
        "0 15 10 ? * FRIL",
        "0 15 10 ? * MON#2",
        "0 15 10 ? * 0-4",
        "0 15 10 ? * 1-7",
        "0 15 10 ? * */2",
        "0 15 10 6 * ?",
        "0 15 10 ? * *",
        "0 15 10 ? * TUE-2"
      })
  void expressionThatIsNotOfQuartz_orMeansTheSameThere_hasNoWarning(String cron) {
    assertThat(warning(cron)).isEmpty();
  }
}
