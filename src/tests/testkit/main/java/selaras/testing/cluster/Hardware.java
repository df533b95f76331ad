package selaras.testing.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import selaras.testing.Processes;

/** Controls the syncs and the wall clock of one machine's processes, through {@code hardware.c}. */
public final class Hardware {
  /** In the same order as in the library. */
  public enum Syncs {
    WORKING,
    HANGING,
    FAILING,
    SKIPPED,
    /** Each takes 200 ms longer. */
    SLOW,
    /** They block for one second in every five. */
    STALLING
  }

  private final Path library;
  private final Path file;
  private final ByteBuffer state;
  private Syncs usual = Syncs.WORKING;

  public Hardware(Path folder) throws IOException {
    library = folder.resolve("hardware.so");
    var compiler =
        new ProcessBuilder(
            "gcc",
            "-shared",
            "-fPIC",
            "-o",
            "" + library,
            "src/tests/testkit/native/hardware.c",
            "-ldl");
    Processes.run(compiler);
    file = folder.resolve("hardware.state");
    try (var open = new RandomAccessFile(file.toFile(), "rw")) {
      state = open.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 2L * Integer.BYTES);
    }
    state.order(ByteOrder.nativeOrder());
  }

  /** Makes a program and its children run on this hardware. */
  public ProcessBuilder attach(ProcessBuilder program) {
    program.environment().put("LD_PRELOAD", "" + library);
    program.environment().put("TEST_HARDWARE", "" + file);
    return program;
  }

  /** Returns the words that run a command on this hardware. */
  public List<String> launcher() {
    return List.of("env", "LD_PRELOAD=" + library, "TEST_HARDWARE=" + file);
  }

  public void setSyncs(Syncs syncs) {
    state.putInt(0, syncs.ordinal());
  }

  public void restoreSyncs() {
    setSyncs(usual);
  }

  /** Makes syncs succeed without doing anything, which a power cut must expose. */
  public void disableSyncs() {
    usual = Syncs.SKIPPED;
    restoreSyncs();
  }

  public void setClockOffset(Duration offset) {
    state.putInt(Integer.BYTES, Math.toIntExact(offset.toSeconds()));
  }
}
