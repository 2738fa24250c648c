package bellwether

import (
	"archive/zip"
	"compress/gzip"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"
)

// embedded is this platform's binary, compressed with gzip. Only the module of a release has a file that sets it.
var embedded string

var unpacking sync.Mutex

// packed is a binary that must be copied to a file before it can run.
type packed struct {
	crc  uint32
	size int64
	open func() (io.ReadCloser, error)
}

// findBinary returns the given path, else BELLWETHER_BINARY, else the embedded binary, else the one on the PATH.
func findBinary(path string) (string, error) {
	if path == "" {
		path = os.Getenv("BELLWETHER_BINARY")
	}
	var found string
	var err error
	switch {
	case filepath.Ext(path) == ".jar":
		if found, err = fromJar(path); err != nil {
			return "", fmt.Errorf("cannot unpack %s: %w", path, err)
		}
	case path != "":
		return path, nil
	case embedded != "":
		if found, err = fromGzip(embedded); err != nil {
			return "", fmt.Errorf("cannot unpack the module's binary: %w", err)
		}
	default:
		if found, err = exec.LookPath("bellwether"); err != nil {
			return "", fmt.Errorf("this module has no binary for %s/%s, and the PATH has none: "+
				"set BELLWETHER_BINARY to the path of the binary or the jar (%w)", runtime.GOOS, runtime.GOARCH, err)
		}
	}
	return found, nil
}

func fromJar(path string) (string, error) {
	jar, err := zip.OpenReader(path)
	if err != nil {
		return "", err
	}
	defer jar.Close()
	platform := runtime.GOOS + "-" + strings.NewReplacer("amd64", "x86_64", "arm64", "aarch64").Replace(runtime.GOARCH)
	for _, entry := range jar.File {
		if entry.Name == "bellwether/bin/"+platform {
			return packed{entry.CRC32, int64(entry.UncompressedSize64), entry.Open}.cached()
		}
	}
	return "", fmt.Errorf("it has no binary for %s", platform)
}

func fromGzip(file string) (string, error) {
	// The file ends with the checksum and the size of its content.
	if len(file) < 8 {
		return "", io.ErrUnexpectedEOF
	}
	end := []byte(file[len(file)-8:])
	open := func() (io.ReadCloser, error) { return gzip.NewReader(strings.NewReader(file)) }
	return packed{binary.LittleEndian.Uint32(end), int64(binary.LittleEndian.Uint32(end[4:])), open}.cached()
}

// cached copies the binary to the user's cache, unless it is there.
func (p packed) cached() (string, error) {
	unpacking.Lock()
	defer unpacking.Unlock()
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
	path := filepath.Join(folder, fmt.Sprintf("bellwether-%x-%d", p.crc, p.size))
	if runtime.GOOS == "windows" {
		path += ".exe"
	}
	if p.isAt(path) {
		return path, nil
	}
	// Windows cannot replace the file if another process has just written and started it.
	if err := p.write(path); err != nil && !p.isAt(path) {
		return "", err
	}
	return path, nil
}

func (p packed) isAt(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Size() == p.size
}

// write renames a temporary file, so that other processes see either no file or the whole file.
func (p packed) write(path string) error {
	content, err := p.open()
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
