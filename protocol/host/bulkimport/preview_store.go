package bulkimport

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
)

const (
	previewAge      = 30 * time.Minute
	maxPreviewBytes = 48 << 20 // of a host; a list of 20,000 residents takes about 15 MB

	// A user's oldest previews make way for their new one beyond these.
	maxUserPreviews     = 4
	maxUserPreviewBytes = maxPreviewBytes / 2
)

// previews are checked files that wait for confirmation. Only a user's own previews displace one.
type previews[T any] struct {
	rand  io.Reader
	table *cache.Table[previewKey, heldPreview[T]]

	mu     sync.Mutex
	serial int
}

type previewKey struct {
	user  care.ID
	token string
}

type heldPreview[T any] struct {
	key    previewKey
	serial int
	bytes  int
	value  T
}

func newPreviews[T any](rand io.Reader) *previews[T] {
	size := func(_ previewKey, p heldPreview[T]) int { return p.bytes }
	return &previews[T]{rand: rand, table: cache.NewTable(maxPreviewBytes, previewAge, size)}
}

func previewGone(next string) error {
	return protocol.Refuse("list-gone", "等的时间太久，请重新选择文件核对").Offer(next)
}

// put keeps a preview, and returns the token for its form.
func (p *previews[T]) put(user care.ID, value T) (token string, err error) {
	var random [8]byte
	if _, err := io.ReadFull(p.rand, random[:]); err != nil {
		return "", fmt.Errorf("make a preview's token: %w", err)
	}
	key := previewKey{user, hex.EncodeToString(random[:])}
	bytes := cache.SizeOf(key, value)
	if bytes >= maxPreviewBytes {
		return "", protocol.Refuse("file-too-large", "表格的内容太多，请删去不用的列，或分成几个文件").OnField("list")
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.displaceOwn(user, bytes)
	p.serial++
	if !p.table.Put(key, heldPreview[T]{key, p.serial, bytes, value}) {
		return "", protocol.Refuse("uploads-busy", "同事核对过的大文件还没有登记。请等对方登记后再试，最多等 30 分钟")
	}
	return key.token, nil
}

// displaceOwn drops the user's previews that exceed their share, together with a new one of the given size.
func (p *previews[T]) displaceOwn(user care.ID, bytes int) {
	var own []heldPreview[T]
	for key, held := range p.table.All() {
		if key.user == user {
			own = append(own, held)
		}
	}
	slices.SortFunc(own, func(a, b heldPreview[T]) int { return cmp.Compare(b.serial, a.serial) })
	for newer, held := range own {
		bytes += held.bytes
		if newer+1 >= maxUserPreviews || bytes > maxUserPreviewBytes {
			p.table.Delete(held.key)
		}
	}
}

func (p *previews[T]) get(user care.ID, token string) (T, bool) {
	held, ok := p.table.Get(previewKey{user, token})
	return held.value, ok
}

// shrink replaces a used preview with what a second press needs. Without room for that, the preview stays as it is.
func (p *previews[T]) shrink(user care.ID, token string, rest T) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if held, ok := p.table.Get(previewKey{user, token}); ok {
		held.value, held.bytes = rest, cache.SizeOf(held.key, rest)
		p.table.Put(held.key, held)
	}
}

func (p *previews[T]) release(user care.ID, token string) { p.table.Delete(previewKey{user, token}) }
