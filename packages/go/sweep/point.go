// Package sweep has the one call that an application makes. Unlike the package bellwether, it links neither the package
// testing nor the broker's binary into a program.
package sweep

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"strings"
	"time"
)

// This client uses no proxy, and opens a connection for each call. The sweep limits each call itself, so the timeout
// only matters if its process is frozen.
var client = http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: 2 * time.Minute}

// Point declares a place where `bellwether sweep --app` may kill or pause this process. It returns when the process may
// go on, which can take a minute, so the context should have no earlier deadline.
//
// It does nothing unless BELLWETHER_CONTROL is set, so it can stay in production code. Otherwise it returns an error if
// the call fails, because the sweep would miss the point. A name has 1 to 100 characters.
func Point(ctx context.Context, name string) error {
	control := os.Getenv("BELLWETHER_CONTROL")
	if control == "" {
		return nil
	}
	response, err := post(ctx, "http://"+control+"/points", map[string]string{"name": name})
	if err != nil {
		return fmt.Errorf("BELLWETHER_CONTROL=%s did not respond to POST /points: %w", control, err)
	}
	defer response.Body.Close()
	if response.StatusCode == http.StatusOK {
		return nil
	}
	// Without a text, the status is all that there is to report.
	var refusal struct{ Error string }
	_ = json.NewDecoder(response.Body).Decode(&refusal)
	return fmt.Errorf("the point %q was refused with %s: %s", name, response.Status, refusal.Error)
}

func post(ctx context.Context, url string, body any) (*http.Response, error) {
	content, err := json.Marshal(body)
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(content))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	if token := strings.TrimSpace(os.Getenv("BELLWETHER_CONTROL_TOKEN")); token != "" {
		request.Header.Set("Authorization", "Bearer "+token)
	}
	return client.Do(request)
}
