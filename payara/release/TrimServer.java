import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * Prepares an unpacked Payara Micro, in the working directory, to run without some of its modules.
 * Their manifests refer to each other thousands of times. The JVM would follow each reference at
 * every start and so load all modules, so only the launcher keeps a class path.
 */
public final class TrimServer {
  /** Payara's CDI connector needs this one annotation of Faces. */
  private static final String FLOW_SCOPED = "jakarta/faces/flow/FlowScoped.class";

  /** Payara's licence, the CDDL, requires a notice in each modification. */
  private static final String NOTICE = "Selaras, see licenses/README.txt in its release";

  private TrimServer() {}

  /** Takes a copy of the launcher, its new class path, and all modules. */
  public static void main(String[] arguments) throws IOException {
    Path launcher = Path.of(arguments[0]);
    setClassPath(launcher, arguments[1]);
    copy(FLOW_SCOPED, Path.of("runtime/jakarta.faces.jar"), launcher);
    for (int i = 2; i < arguments.length; i++) {
      setClassPath(Path.of(arguments[i]), null);
    }
  }

  private static void copy(String entry, Path fromJar, Path toJar) throws IOException {
    try (FileSystem from = FileSystems.newFileSystem(fromJar);
        FileSystem to = FileSystems.newFileSystem(toJar)) {
      Files.createDirectories(to.getPath(entry).getParent());
      Files.copy(from.getPath(entry), to.getPath(entry));
    }
  }

  private static void setClassPath(Path jar, String classPath) throws IOException {
    try (FileSystem files = FileSystems.newFileSystem(jar)) {
      Path file = files.getPath(JarFile.MANIFEST_NAME);
      if (!Files.exists(file)) {
        return;
      }
      Manifest manifest;
      try (InputStream in = Files.newInputStream(file)) {
        manifest = new Manifest(in);
      }
      if (manifest.getMainAttributes().remove(Attributes.Name.CLASS_PATH) == null) {
        return;
      }
      manifest.getMainAttributes().putValue("Modified-By", NOTICE);
      if (classPath != null) {
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
      }
      try (OutputStream out = Files.newOutputStream(file)) {
        manifest.write(out);
      }
    }
  }
}
