package selaras.job.listing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorGroupTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      true  | order 17 not found                  | order 4711 not found
      true  | no user 3f2b8c1e-aaaa-bbbb-c9d0     | no user abcdefab-1234-abcd-ffff
      true  | can't open 'a b'                    | can't open 'c'
      true  | ann@example.org has bounced         | ben@example.com has bounced
      true  | GET https://a.example/x?y=z failed  | GET https://a.example/w failed
      true  | $1 is missing in /data/a.csv        | $2 is missing in /data/b.csv
      false | java.io.IOException: closed         | java.sql.SQLException: closed
      false | HTTP 404 for order 1                | HTTP 503 for order 1
      false | can't read, won't retry             | can't write, won't retry
      """)
  void errors_shareAGroup_ifOnlyTheirValuesDiffer(boolean isShared, String one, String other) {
    assertThat(ErrorGroup.keyOf(one).equals(ErrorGroup.keyOf(other))).isEqualTo(isShared);
  }
}
