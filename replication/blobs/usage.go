package blobs

import (
	"context"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"

	"xiangyi/protocol/seal"
)

// usage is the size of heads, packs and parts. Shards are counted after the start, by Maintain or at the first need.
type usage struct {
	bytes   int64 // in the counted shards
	counted map[string]bool
	all     bool
}

func (u *usage) add(name string, bytes int64) {
	if u.all || u.counted[name[:shardLength]] {
		u.bytes += bytes
	}
}

// write and remove change a file of heads or packs, and keep the count.
func (s *Store) write(folder, name string, data []byte) error {
	before, _ := s.shelf.stat(in(folder, name), name) // none: size 0
	if err := s.shelf.write(in(folder, name), name, data); err != nil {
		return err
	}
	s.usage.add(name, int64(len(data))-before.size)
	return nil
}

func (s *Store) remove(folder, name string) error {
	before, err := s.shelf.stat(in(folder, name), name)
	if err == nil {
		err = s.shelf.remove(in(folder, name), name)
	}
	if err == nil {
		s.usage.add(name, -before.size)
	} else if !missing(err) {
		return fmt.Errorf("blobs: %w", err)
	}
	return nil
}

// isName tells a blob's name from a stray file.
func isName(name string) bool {
	raw, err := hex.DecodeString(name)
	return err == nil && len(raw) == seal.DigestSize
}

// names lists the blobs that have a file in a shard of a folder, sorted; mu is held.
func (s *Store) names(folder, shard string) ([]string, error) {
	files, err := s.shelf.list(in(folder, shard))
	return slices.DeleteFunc(slices.Sorted(maps.Keys(files)), func(name string) bool {
		return !isName(name) || !strings.HasPrefix(name, shard)
	}), err
}

func (s *Store) eachShard(ctx context.Context, folder string, visit func(shard string) error) error {
	shards, err := s.shelf.folders(folder)
	for _, shard := range shards {
		if err == nil {
			err = ctx.Err()
		}
		if err == nil && len(shard) == shardLength {
			err = visit(shard)
		}
	}
	return err
}

// Span is a range of shards, for work that takes a part of the store each day.
type Span struct {
	store   *Store
	after   string
	Through string // its last shard; empty: it reaches the end
	Blobs   int64
}

// SpanAfter takes the shards after one, until they hold at least so many blobs.
func (s *Store) SpanAfter(after string, blobs int64) (Span, error) {
	span := Span{store: s, after: after}
	err := s.eachShard(context.Background(), heads, func(shard string) error {
		if !span.holds(shard) {
			return nil
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		names, err := s.names(heads, shard)
		if span.Blobs += int64(len(names)); span.Blobs >= blobs {
			span.Through = shard
		}
		return err
	})
	return span, err
}

func (span Span) holds(shard string) bool {
	return shard > span.after && (span.Through == "" || shard <= span.Through)
}

// eachName visits the blobs of a folder without holding mu, which visit takes if it needs it.
func (span Span) eachName(ctx context.Context, folder string, visit func(name string) error) error {
	s := span.store
	return s.eachShard(ctx, folder, func(shard string) error {
		if !span.holds(shard) {
			return nil
		}
		s.mu.Lock()
		names, err := s.names(folder, shard)
		s.mu.Unlock()
		for _, name := range names {
			if err == nil {
				err = visit(name)
			}
		}
		return err
	})
}

// locked runs f with mu held.
func (s *Store) locked(f func() error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return f()
}

// countShard counts a shard once, and removes what a crash left in it: chunks without a head, and parts beside a pack.
func (s *Store) countShard(shard string) error {
	if s.usage.all || s.usage.counted[shard] {
		return nil
	}
	known, err := s.shelf.list(in(heads, shard))
	if err != nil {
		return err
	}
	chunks, err := s.shelf.list(in(packs, shard))
	if err != nil {
		return err
	}
	var sum int64
	for _, f := range known {
		sum += f.size
	}
	for file, f := range chunks {
		name, _, part := strings.Cut(file, ".")
		_, named := known[name]
		_, packed := chunks[name]
		if named && !(part && packed) {
			sum += f.size
		} else if err := s.shelf.remove(in(packs, shard), file); err != nil {
			return fmt.Errorf("blobs: %w", err)
		}
	}
	s.usage.counted[shard] = true
	s.usage.bytes += sum
	return nil
}

// countAll counts what is not counted yet; mu is held.
func (s *Store) countAll() error {
	if s.usage.all {
		return nil
	}
	for _, folder := range []string{heads, packs} {
		if err := s.eachShard(context.Background(), folder, s.countShard); err != nil {
			return err
		}
	}
	s.usage.all, s.usage.counted = true, nil
	return nil
}

// Maintain does what Open leaves for later, while the store is in use: it migrates the flat layout of earlier
// releases, removes what a crash left, and counts the space. It can be interrupted and run again.
func (s *Store) Maintain(ctx context.Context) error {
	if err := s.migrateAll(ctx); err != nil {
		return err
	}
	err := s.eachShard(ctx, heads, func(shard string) error {
		return s.locked(func() error { return s.countShard(shard) })
	})
	if err != nil {
		return err
	}
	return s.locked(s.countAll)
}

// Used is what the chunks and manifests take on the disk, in bytes. Before Maintain has ended it reads every shard.
func (s *Store) Used() int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.countAll(); err != nil {
		s.opts.Log.Warn("blobs cannot be counted", "error", err)
	}
	return s.usage.bytes
}
