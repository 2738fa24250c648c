package bellwether;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;

/** One call to a control address. */
final class Control {
    /** The broker limits each call itself. This timeout only matters if its process is frozen. */
    private static final int RESPONSE_MS = 120_000;
    private static final String TOKEN_VARIABLE = "BELLWETHER_CONTROL_TOKEN";

    private Control() {}

    /** The token in the environment, or "". */
    static String token() {
        String token = System.getenv().getOrDefault(TOKEN_VARIABLE, "").strip();
        // The error of HttpURLConnection would quote the header.
        if (!token.matches("[ -~]*")) {
            throw new BellwetherException(TOKEN_VARIABLE + " must be printable ASCII", null);
        }
        return token;
    }

    static Map<String, Object> call(String method, String url, String token, Object body, long waitMs)
            throws IOException {
        var http = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        http.setRequestMethod(method);
        http.setRequestProperty("Connection", "close");
        if (!token.isEmpty()) {
            http.setRequestProperty("Authorization", "Bearer " + token);
        }
        http.setReadTimeout(RESPONSE_MS + (int) Math.max(0, Math.min(waitMs, Integer.MAX_VALUE - RESPONSE_MS)));
        if (body != null) {
            send(http, Json.write(body).getBytes(UTF_8));
        }
        try {
            return receive(http);
        } catch (HttpRetryException e) {
            // HttpURLConnection throws this for status 401, and drops the broker's text.
            throw new BellwetherException("the broker refused the call: check " + TOKEN_VARIABLE, e.responseCode());
        }
    }

    private static void send(HttpURLConnection http, byte[] content) throws IOException {
        http.setRequestProperty("Content-Type", "application/json");
        http.setDoOutput(true);
        // In this mode a failed request is not silently repeated.
        http.setFixedLengthStreamingMode(content.length);
        try (OutputStream out = http.getOutputStream()) {
            out.write(content);
        }
    }

    private static Map<String, Object> receive(HttpURLConnection http) throws IOException {
        int status = http.getResponseCode();
        InputStream error = http.getErrorStream();
        try (InputStream in = error == null ? http.getInputStream() : error) {
            Map<String, Object> response = Json.read(new String(in.readAllBytes(), UTF_8));
            if (status != HttpURLConnection.HTTP_OK) {
                throw new BellwetherException(String.valueOf(response.get("error")), status);
            }
            return response;
        }
    }
}
