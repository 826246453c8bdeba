package broker

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"xiangyi/protocol/host/keystore"
)

// Damaged is where damaged files that held no reading are set aside, by the broker's folder. See also Unread.
func Damaged(dir string) string { return dir + ".damaged" }

// asideFor is where the damaged messages of a stream go.
func asideFor(dir, stream string) string {
	if slices.Contains([]string{sessionStream, releaseStream, "$MQTT_rmsgs"}, stream) {
		return Damaged(dir)
	}
	return Unread(dir)
}

// sizesFile lists the blocks after an orderly stop: nothing else shows that one was emptied or removed. A server of any
// release deletes a name with a leading point when it starts, so the list is never stale.
const sizesFile = kept + "/.sizes"

func saveBlockSizes(dir string) error {
	root := os.DirFS(dir)
	blocks, err := fs.Glob(root, kept+"/$*/msgs/*.blk")
	if err != nil {
		return err
	}
	sizes := map[string]int64{}
	for _, block := range blocks {
		info, err := fs.Stat(root, block)
		if err != nil {
			return err
		}
		sizes[block] = info.Size()
	}
	raw, err := json.Marshal(sizes)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, sizesFile), raw, 0o600)
}

// fileCheck sets damaged files aside before the server opens them.
type fileCheck struct {
	dir     string
	key     []byte
	log     *slog.Logger
	sizes   map[string]int64  // from sizesFile
	folders map[string]string // this start's folder within Unread and within Damaged
}

func checkFiles(c Config) error {
	check := fileCheck{dir: filepath.Clean(c.Dir), key: c.Key, log: c.Log, folders: map[string]string{}}
	raw, _ := os.ReadFile(filepath.Join(c.Dir, sizesFile)) // there is none after a power cut
	_ = json.Unmarshal(raw, &check.sizes)
	streams, err := os.ReadDir(filepath.Join(c.Dir, kept))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if errors.Is(err, fs.ErrPermission) {
		return err
	}
	if err != nil {
		return check.setAside(Unread(c.Dir), filepath.Join(c.Dir, "jetstream"))
	}
	for _, stream := range streams {
		if strings.HasPrefix(stream.Name(), ".") {
			continue
		}
		if err := check.stream(stream.Name()); err != nil {
			return fmt.Errorf("check %s: %w", stream.Name(), err)
		}
	}
	return os.RemoveAll(filepath.Join(c.Dir, sizesFile))
}

func (c *fileCheck) stream(name string) error {
	dir := filepath.Join(c.dir, kept, name)
	key, _, err := readKey(c.key, filepath.Join(dir, "meta.key"), name)
	if err != nil {
		return nil // it is not encrypted yet, or the server skips it and spare sets it aside whole
	}
	if _, err := os.ReadDir(filepath.Join(dir, "msgs")); isDamage(err) {
		return c.setAside(asideFor(c.dir, name), dir)
	}
	index := filepath.Join(dir, "msgs", "index.db") // the server rebuilds it from the blocks
	if isDamage(verifySealed(key, index, checksumSize)) {
		if err := c.setAside(Damaged(c.dir), index); err != nil {
			return err
		}
	}
	for _, block := range c.blocks(name) {
		intact, err := verifyBlock(c.key, name, filepath.Join(c.dir, block))
		damaged := isDamage(err) || int64(len(intact)) < c.sizes[block]
		if errors.Is(err, fs.ErrPermission) {
			return err
		}
		if !damaged {
			continue
		}
		// The index and the consumers' positions may lie beyond the stream's new end.
		if err := errors.Join(os.RemoveAll(index), os.RemoveAll(filepath.Join(dir, "obs"))); err != nil {
			return err
		}
		if err := c.replaceBlock(name, filepath.Join(c.dir, block), intact); err != nil {
			return err
		}
	}
	consumers, err := os.ReadDir(filepath.Join(dir, "obs"))
	if isDamage(err) {
		return c.setAside(Damaged(c.dir), filepath.Join(dir, "obs"))
	}
	for _, consumer := range consumers {
		if err := c.consumer(filepath.Join(dir, "obs", consumer.Name()), name+"."+consumer.Name()); err != nil {
			return err
		}
	}
	return nil
}

// isDamage leaves out a missing file, which a power cut explains, and a wrong owner, which an operator can put right.
func isDamage(err error) bool {
	return err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, fs.ErrPermission)
}

// blocks lists those that a stream has or should have, relative to the broker's folder.
func (c *fileCheck) blocks(stream string) (paths []string) {
	if _, err := os.Stat(filepath.Join(c.dir, kept, stream, "__new_msgs__")); err == nil {
		return nil // a purge was interrupted, which the server completes; a block may be apart from its key
	}
	folder := filepath.Join(kept, stream, "msgs")
	entries, _ := os.ReadDir(filepath.Join(c.dir, folder)) // it may be missing
	for _, e := range entries {
		if !e.IsDir() && filepath.Ext(e.Name()) == ".blk" {
			paths = append(paths, filepath.Join(folder, e.Name()))
		}
	}
	for path := range c.sizes {
		if filepath.Dir(path) == folder && !slices.Contains(paths, path) {
			paths = append(paths, path)
		}
	}
	return paths
}

// replaceBlock sets a block aside with its key, and puts back the records before the damage.
func (c *fileCheck) replaceBlock(stream, path string, intact []byte) error {
	key, _ := os.ReadFile(keyFileOf(path)) // without it nothing is intact
	for _, file := range []string{path, keyFileOf(path)} {
		if err := c.setAside(asideFor(c.dir, stream), file); err != nil {
			return err
		}
	}
	if len(intact) == 0 {
		return nil
	}
	if err := keystore.Write(keyFileOf(path), key); err != nil {
		return err
	}
	return keystore.Write(path, intact)
}

// consumer takes away one that the server could not open; restoreSubscriptions makes it anew.
func (c *fileCheck) consumer(dir, name string) error {
	err := c.verifyConsumer(dir, name)
	if errors.Is(err, fs.ErrNotExist) {
		return os.RemoveAll(dir) // the power went while it was made or deleted
	}
	if isDamage(err) {
		return c.setAside(Damaged(c.dir), dir)
	}
	return err
}

func (c *fileCheck) verifyConsumer(dir, name string) error {
	key, _, err := readKey(c.key, filepath.Join(dir, "meta.key"), name)
	if err != nil {
		return err
	}
	if err := verifySealed(key, filepath.Join(dir, "meta.inf"), 0); err != nil {
		return err
	}
	if err := verifySealed(key, filepath.Join(dir, "o.dat"), 0); isDamage(err) { // a new consumer has none
		return err
	}
	_, err = os.Stat(filepath.Join(dir, "meta.sum")) // the server wants it, and does not read it
	return err
}

// setAside moves a file or folder under root. One that is missing leaves an empty folder, so that it is reported too.
func (c *fileCheck) setAside(root, path string) error {
	if c.folders[root] == "" {
		folder, err := newAsideFolder(root)
		if err != nil {
			return err
		}
		c.folders[root] = folder
	}
	name, err := filepath.Rel(c.dir, path)
	if err != nil {
		return err
	}
	to := filepath.Join(c.folders[root], strings.TrimPrefix(name, kept))
	if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
		return err
	}
	c.log.Error("a damaged file of the broker is set aside", "file", to)
	err = os.Rename(path, to)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

func newAsideFolder(root string) (string, error) {
	if err := os.MkdirAll(root, 0o700); err != nil {
		return "", err
	}
	return os.MkdirTemp(root, "")
}
