package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"path/filepath"

	"xiangyi/cmd/sandbox/control"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/meeting"
	"xiangyi/cmd/sandbox/stand"
)

// counties of the sandbox, when there are two. The second is small: who is asked, or asks, needs one node and one station.
var counties = []county.Among{{Name: "east", Title: "示例东县"}, {Name: "west", Title: "示例西县", Small: true}}

// beside starts two counties that know each other, and stays.
func beside(ctx context.Context, o options, out, say io.Writer) (err error) {
	if err := o.place(ctx, say); err != nil {
		return err
	}
	var both []*county.County
	defer func() {
		for _, c := range both {
			err = errors.Join(err, c.Close())
		}
	}()
	for i := range counties {
		dir := o.dir
		if i > 0 {
			dir = filepath.Join(dir, string(counties[i].Name)) // in a folder of the first
		}
		c, err := county.Open(county.Options{Dir: dir, Bin: o.bin, As: &counties[i], Nodes: o.nodes, Simulate: stand.Main})
		if err != nil {
			return err
		}
		both = append(both, c)
		if i == 0 { // one log serves both counties
			if err := logSimulators(c); err != nil {
				return err
			}
		}
		if err := start(ctx, c, o.wait, say); err != nil {
			return err
		}
		page, err := control.Open(c, slog.New(slog.NewTextHandler(say, nil)))
		if err != nil {
			return err
		}
		defer page.Close()
	}
	meet, cancel := context.WithTimeout(ctx, o.wait)
	defer cancel()
	if err := meeting.Introduce(meet, office(both[0]), office(both[1])); err != nil {
		return err
	}
	for i, c := range both {
		fmt.Fprintf(out, "\n%s\n", counties[i].Title)
		if err := c.Plan.Table(out); err != nil {
			return err
		}
	}
	fmt.Fprintln(out, "两县已经互通：在一个县登记的人，另一个县的医生可以在“跨县调阅”里查。\n"+
		"The counties know each other: a doctor of one asks the other about its people at \"People of other counties\".")
	<-ctx.Done()
	fmt.Fprintln(say, "Stopping …")
	return nil
}

// office is where a county's people meet the other's. They choose passwords of their own, as everybody does at first,
// and the table shows those.
func office(c *county.County) meeting.Office {
	enter := func(login string) meeting.Login {
		first := c.Plan.Account(login).Password
		c.Plan.Renew(login, first+"-2")
		return meeting.Login{Name: login, First: first, Own: first + "-2"}
	}
	return meeting.Office{Portal: string(c.Plan.Nodes[0].Portal), Operator: enter("operator"), Security: enter("security")}
}
