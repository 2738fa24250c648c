package bellwether;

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

/** Finds the program to run, and unpacks the one in the jar. */
final class Binary {
    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rwx------");

    private static Path unpacked;

    private Binary() {}

    static synchronized String find() {
        String named = System.getenv("BELLWETHER_BINARY");
        if (named != null && !named.isEmpty()) {
            return named;
        }
        if (unpacked == null || !Files.exists(unpacked)) {
            URL packaged = Binary.class.getResource("bin/" + platform());
            if (packaged == null) {
                return "bellwether";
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
        return os + "-" + System.getProperty("os.arch").replace("amd64", "x86_64");
    }

    private static Path unpack(URL packaged) throws IOException {
        URLConnection connection = packaged.openConnection();
        Path cache = connection instanceof JarURLConnection ? cache() : null;
        if (cache == null) {
            Path folder = Files.createTempDirectory("bellwether");
            Path file = folder.resolve("bellwether");
            folder.toFile().deleteOnExit();
            file.toFile().deleteOnExit();
            return write(connection, file);
        }
        // The jar's index tells builds apart without reading the binary. The Go module uses the same name.
        JarEntry entry = ((JarURLConnection) connection).getJarEntry();
        Path file = cache.resolve("bellwether-" + Long.toHexString(entry.getCrc()) + "-" + entry.getSize());
        return file.toFile().length() == entry.getSize() ? file : write(connection, file);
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
            return Files.setPosixFilePermissions(Files.createDirectories(base.resolve("bellwether")), PRIVATE);
        } catch (IOException e) {
            return null;
        }
    }

    /** Renames a temporary file, so that other processes see either no file or the whole file. */
    private static Path write(URLConnection from, Path to) throws IOException {
        Path partial = to.resolveSibling("partial-" + ProcessHandle.current().pid() + "-" + System.nanoTime());
        try (InputStream in = from.getInputStream()) {
            Files.copy(in, partial);
            Files.setPosixFilePermissions(partial, PRIVATE);
            return Files.move(partial, to, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
