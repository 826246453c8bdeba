package ledger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"xiangyi/cloud/archive"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
)

// Backups are ordered by the proof head in their files: first by epoch, then by the number of entries. A name holds
// only the writing node's clock, which may have been wrong.

// epochOf reverses protocol.LogName.
func epochOf(h *proof.Head) uint64 {
	_, digits, _ := strings.Cut(h.Log, ".")
	epoch, _ := strconv.ParseUint(digits, 36, 64) // a county that was never restored has no digits
	return epoch
}

func comparePositions(a, b *proof.Head) int {
	return cmp.Or(cmp.Compare(epochOf(a), epochOf(b)), cmp.Compare(a.Size, b.Size))
}

func compareChains(a, b Chain) int {
	return cmp.Or(comparePositions(&a.End, &b.End), comparePositions(&a.Start, &b.Start), a.Until().Compare(b.Until()))
}

// Chains lists what a place has, ordered by how much of the ledger each holds. of narrows it to one node's, or to the
// chain of one full backup. It checks no signature; Choose does.
func Chains(ctx context.Context, p archive.Place, of string) ([]Chain, error) {
	all, err := listChains(ctx, p, of)
	if err != nil {
		return nil, err
	}
	for i := range all {
		if err := all[i].readHeads(ctx, p); err != nil {
			return nil, err
		}
	}
	slices.SortStableFunc(all, compareChains)
	return all, nil
}

// readHeads fills in Start and End. A damaged or vanished file has no head, and is no error here.
func (c *Chain) readHeads(ctx context.Context, p archive.Place) (err error) {
	c.Start, err = readHead(ctx, p, c.Whole)
	if err != nil || c.Start.Log == "" {
		return err
	}
	for _, name := range slices.Backward(c.Links) {
		c.End, err = readHead(ctx, p, name)
		if err != nil || c.End.Log != "" {
			return err
		}
	}
	c.End = c.Start
	return nil
}

// readHead returns the zero head for a file that is damaged or gone, and an error if the place fails.
func readHead(ctx context.Context, p archive.Place, name string) (proof.Head, error) {
	var head backupHead
	source := &watchedPlace{Place: p}
	damage := reading(ctx, source, name, nil, func(r io.Reader) error {
		if strings.HasSuffix(name, linkEnd) {
			foot, _, err := decodeLink(r, func(linkHead, []*raft.Log) error { return nil })
			head = foot.Head
			return err
		}
		if err := begins(r, backupMagic); err != nil {
			return err
		}
		return readPaper(r, &head)
	})
	if err := ctx.Err(); err != nil {
		return proof.Head{}, err
	}
	if source.err != nil && !errors.Is(source.err, fs.ErrNotExist) {
		return proof.Head{}, fmt.Errorf("read the head of %s: %w", name, source.err)
	}
	if damage != nil {
		return proof.Head{}, nil
	}
	return head.Head, nil
}

// checkHeads says why the chain's position cannot be trusted.
func (c *Chain) checkHeads(county seal.PublicKey) error {
	if c.Start.Log == "" {
		return errors.New("its header cannot be read")
	}
	if c.Start.Check(county) != nil || c.End.Check(county) != nil {
		return errors.New("it is not signed by this county")
	}
	return nil
}

// Describe names the chain and its position, for an operator.
func (c *Chain) Describe() string {
	if c.End.Log == "" {
		return c.Whole
	}
	const format = "%s (%d increments; %d entries of log %s; dated %s)"
	dated := c.End.At.In(time.FixedZone("CST", 8*3600)).Format("2006-01-02 15:04:05 -07:00")
	return fmt.Sprintf(format, c.Whole, len(c.Links), c.End.Size, c.End.Log, dated)
}

// PassedOver is a chain that Choose did not take.
type PassedOver struct {
	Chain
	Why string
}

// Choose takes the chain that holds most of the ledger, from a list that Chains made and that is not empty. If no chain
// is fit it takes the last, whose restore then says what is wrong. The result's Others make that restore refuse a place
// that holds two histories.
func Choose(all []Chain, county seal.PublicKey) (chosen Chain, passed []PassedOver) {
	unfit := func(c *Chain) error {
		if c.Failed {
			return errors.New("it failed its test restore")
		}
		return c.checkHeads(county)
	}
	best := len(all) - 1
	for i := range slices.Backward(all) {
		if unfit(&all[i]) == nil {
			best = i
			break
		}
	}
	chosen = all[best]
	for i, c := range slices.Backward(all) {
		if i == best {
			continue
		}
		if err := unfit(&c); err != nil {
			passed = append(passed, PassedOver{c, err.Error()})
			continue
		}
		chosen.Others = append(chosen.Others, c)
		passed = append(passed, PassedOver{c, whyBehind(&c, &chosen)})
	}
	return chosen, passed
}

func whyBehind(c, chosen *Chain) string {
	switch {
	case epochOf(&c.End) < epochOf(&chosen.End):
		return "it is from before a recovery"
	case c.End.Size < chosen.End.Size:
		return "it holds fewer entries"
	}
	return "it holds the same entries"
}
