package bellwether;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.Set;
import java.util.jar.JarEntry;

/** Finds the program to run, and unpacks the one on the class path. */
final class Binary {
    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rwx------");
    private static final String PLATFORM = platform();
    private static final String SUFFIX = PLATFORM.startsWith("windows-") ? ".exe" : "";

    private static Path unpacked;

    private Binary() {}

    static synchronized String find() {
        String named = System.getenv("BELLWETHER_BINARY");
        if (named != null && !named.isEmpty()) {
            return named;
        }
        if (unpacked == null || !Files.exists(unpacked)) {
            // Ask the class loader, because in a release the binary is in another jar, and so in another module.
            URL packaged = Binary.class.getClassLoader().getResource("bellwether/bin/" + PLATFORM);
            if (packaged == null) {
                return onPath();
            }
            try {
                unpacked = unpack(packaged);
            } catch (IOException e) {
                throw new BellwetherException("cannot unpack " + packaged + ": " + e, e);
            }
        }
        return unpacked.toString();
    }

    private static String platform() {
        String os = System.getProperty("os.name").toLowerCase(Locale.ROOT).replace("mac os x", "darwin");
        String arch = System.getProperty("os.arch").replace("amd64", "x86_64").replace("arm64", "aarch64");
        return (os.startsWith("windows") ? "windows" : os) + "-" + arch;
    }

    private static String onPath() {
        String path = System.getenv("PATH");
        for (String folder : (path == null ? "" : path).split(File.pathSeparator)) {
            // Windows allows quotes around a folder.
            File program = new File(folder.replace("\"", ""), "bellwether" + SUFFIX);
            if (program.isFile() && program.canExecute()) {
                return program.getPath();
            }
        }
        throw new BellwetherException("the class path has no binary for " + PLATFORM + ", and the PATH has none: "
                + "add the artifact bellwether-" + PLATFORM + " if the release has it, "
                + "or name a binary in BELLWETHER_BINARY", null);
    }

    private static Path unpack(URL packaged) throws IOException {
        URLConnection connection = packaged.openConnection();
        Path cache = connection instanceof JarURLConnection ? cache() : null;
        if (cache == null) {
            Path folder = Files.createTempDirectory("bellwether");
            Path file = folder.resolve("bellwether" + SUFFIX);
            folder.toFile().deleteOnExit();
            file.toFile().deleteOnExit();
            return write(connection, file);
        }
        // The jar's index tells builds apart without reading the binary. The Go module uses the same name.
        JarEntry entry = ((JarURLConnection) connection).getJarEntry();
        Path file = cache.resolve("bellwether-" + Long.toHexString(entry.getCrc()) + "-" + entry.getSize() + SUFFIX);
        try {
            return file.toFile().length() == entry.getSize() ? file : write(connection, file);
        } catch (IOException e) {
            // Windows cannot replace the file if another process has just written and started it.
            if (file.toFile().length() == entry.getSize()) {
                return file;
            }
            throw e;
        }
    }

    /** The user's private cache folder, or null if there is none, as in some containers. */
    private static Path cache() {
        Path base = Path.of(System.getenv().getOrDefault("XDG_CACHE_HOME", ""));
        if (!base.isAbsolute()) {
            base = Path.of(System.getProperty("user.home"), ".cache");
        }
        if (!base.isAbsolute()) {
            return null;
        }
        try {
            // Setting the permissions fails if the folder belongs to another user.
            return makePrivate(Files.createDirectories(base.resolve("bellwether")));
        } catch (IOException e) {
            return null;
        }
    }

    /** On Windows a file inherits its permissions from the user's home folder. */
    private static Path makePrivate(Path path) throws IOException {
        boolean isPosix = path.getFileSystem().supportedFileAttributeViews().contains("posix");
        return isPosix ? Files.setPosixFilePermissions(path, PRIVATE) : path;
    }

    /** Renames a temporary file, so that other processes see either no file or the whole file. */
    private static Path write(URLConnection from, Path to) throws IOException {
        Path partial = to.resolveSibling("partial-" + ProcessHandle.current().pid() + "-" + System.nanoTime());
        try (InputStream in = from.getInputStream()) {
            Files.copy(in, partial);
            return Files.move(makePrivate(partial), to, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
