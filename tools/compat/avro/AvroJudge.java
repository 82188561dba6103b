import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/** Reads lines of "reader TAB writer" and prints the verdict and both schemas as Avro prints them, separated by tabs. */
public class AvroJudge {
  public static void main(String[] args) {
    var output = new PrintWriter(System.out, false, StandardCharsets.UTF_8);
    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
        .lines()
        .forEach(line -> output.print(judge(line.split("\t")) + "\n"));
    output.flush();
  }

  static String judge(String[] pair) {
    Schema reader;
    Schema writer;
    try {
      reader = new Schema.Parser().parse(pair[0]);
      writer = new Schema.Parser().parse(pair[1]);
    } catch (RuntimeException invalid) {
      return "INVALID\t" + invalid.toString().replace('\n', ' ');
    }
    return verdict(reader, writer) + "\t" + reader + "\t" + writer;
  }

  static String verdict(Schema reader, Schema writer) {
    try {
      return SchemaCompatibility.checkReaderWriterCompatibility(reader, writer).getType().name();
    } catch (AvroRuntimeException error) {
      // Avro throws if the aliases of a field match several fields, so the reader cannot read the data.
      if (error.getMessage().contains("matches multiple fields")) return "INCOMPATIBLE";
      throw error;
    }
  }
}
