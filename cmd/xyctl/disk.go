package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/install"
	"xiangyi/edge/diskimport"
	"xiangyi/replication/store"
)

// diskFile is what says where a node or station keeps its data and its mark.
type diskFile struct {
	Node    string `json:"node"`
	Site    string `json:"site"`
	Dir     string `json:"dir" is:"file"`
	Papers  string `json:"papers" is:"file"`
	Secrets string `json:"secrets" is:"file"`
}

func (f *diskFile) mark() store.MarkFile {
	if f.Node != "" {
		return boot.NodeMark(f.Secrets, f.Node)
	}
	return boot.StationMark(f.Papers, f.Secrets, f.Site)
}

// diskAccept ends the warnings about a missing data directory. Who may write the mark may accept the loss.
func diskAccept(out io.Writer, args []string) error {
	var where configFlags
	if err := options("disk accept", args, where.flags); err != nil {
		return err
	}
	path, err := where.installed()
	if err != nil {
		return err
	}
	var f diskFile
	if err := boot.Look(path, &f); err != nil {
		return err
	}
	err = store.AcceptLoss(f.mark(), time.Now())
	if errors.Is(err, store.ErrNothingMissing) && f.Node != "" {
		return fmt.Errorf("%w. A lone node needs its disk back, or xyctl recover", err)
	}
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(out, "The loss is accepted. The warnings end within seconds, or at the next start.")
	return err
}

func diskImport(out io.Writer, args []string) error {
	var where configFlags
	var from string
	err := options("disk import", args, func(f *flag.FlagSet) {
		where.flags(f)
		f.StringVar(&from, "in", "", "")
	})
	if err != nil {
		return err
	}
	if err := need(map[string]string{"in": from}); err != nil {
		return err
	}
	path, err := where.path(install.Station)
	if err != nil {
		return err
	}
	var f diskFile
	if err := boot.Look(path, &f); err != nil {
		return err
	}
	if f.Node != "" {
		return errors.New("this is a node, which the other nodes refill; only a station imports")
	}
	mark, err := f.mark().Load()
	if err != nil {
		return err
	}
	if len(mark.Absent) == 0 {
		return errors.New("this station misses no records: they were imported already, or it has not started with this disk yet")
	}
	if err := diskimport.Stage(f.Dir, from, install.NoteOwners(path).Restore); err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "The station imports the records when it is online and level with the county.\n"+
		"Keep %s until xyctl doctor no longer reports them missing.\n", from)
	return err
}
