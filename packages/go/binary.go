package bellwether

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"
)

var unpacking sync.Mutex

func findBinary(path string) (string, error) {
	if path == "" {
		path = os.Getenv("BELLWETHER_BINARY")
	}
	if path == "" {
		return "bellwether", nil
	}
	if filepath.Ext(path) != ".jar" {
		return path, nil
	}
	binary, err := unpack(path)
	if err != nil {
		return "", fmt.Errorf("cannot unpack %s: %w", path, err)
	}
	return binary, nil
}

// unpack copies the binary from a jar to the user's cache, unless it is there.
func unpack(path string) (string, error) {
	unpacking.Lock()
	defer unpacking.Unlock()
	jar, err := zip.OpenReader(path)
	if err != nil {
		return "", err
	}
	defer jar.Close()
	platform := runtime.GOOS + "-" + strings.NewReplacer("amd64", "x86_64", "arm64", "aarch64").Replace(runtime.GOARCH)
	for _, entry := range jar.File {
		if entry.Name == "bellwether/bin/"+platform {
			return cached(entry)
		}
	}
	return "", fmt.Errorf("it has no binary for %s", platform)
}

func cached(entry *zip.File) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	folder := filepath.Join(cache, "bellwether")
	// Chmod fails if the folder belongs to another user.
	if err := errors.Join(os.MkdirAll(folder, 0o700), os.Chmod(folder, 0o700)); err != nil {
		return "", err
	}
	// The Maven artifact uses the same name.
	path := filepath.Join(folder, fmt.Sprintf("bellwether-%x-%d", entry.CRC32, entry.UncompressedSize64))
	if info, err := os.Stat(path); err == nil && uint64(info.Size()) == entry.UncompressedSize64 {
		return path, nil
	}
	return path, write(entry, path)
}

// write renames a temporary file, so that other processes see either no file or the whole file.
func write(entry *zip.File, path string) error {
	content, err := entry.Open()
	if err != nil {
		return err
	}
	defer content.Close()
	// A process that is forked meanwhile would hold the file open for writing, and then it could not be run.
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	partial, err := os.CreateTemp(filepath.Dir(path), "partial-")
	if err != nil {
		return err
	}
	defer os.Remove(partial.Name())
	_, err = io.Copy(partial, content)
	if err := errors.Join(err, partial.Chmod(0o700), partial.Close()); err != nil {
		return err
	}
	return os.Rename(partial.Name(), path)
}
