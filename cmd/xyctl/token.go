package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"text/tabwriter"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/cloud/nodejoin"
	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/nodes"
)

func noFlags(*flag.FlagSet) {}

// issueToken prints the token alone, so that a script can pass it on.
func issueToken(out io.Writer, args []string) error {
	n, err := nodeFromFlags(args, noFlags)
	if err != nil {
		return err
	}
	secrets, err := boot.Secrets(n.Secrets, n.key)
	if err != nil {
		return err
	}
	token := nodejoin.NewToken(&secrets, n.Gateway(), n.Trial)
	if _, err := fromConsole(n.Ops, nodeapi.TokensPath, nodes.WhichToken{ID: care.ID(token.ID())}); err != nil {
		return fmt.Errorf("record the token: %w", err)
	}
	_, err = fmt.Fprintln(out, token)
	return err
}

func listTokens(out io.Writer, args []string) error {
	n, err := nodeFromFlags(args, noFlags)
	if err != nil {
		return err
	}
	var all []nodes.Token
	if err := ask(n.Ops, nodeapi.TokensPath, &all); err != nil {
		return err
	}
	slices.SortFunc(all, func(a, b nodes.Token) int { return a.Expires.Compare(b.Expires) })
	table := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	fmt.Fprintln(table, "ID\tISSUED\tSTATE")
	for i := range all {
		issued := all[i].Expires.Add(-nodes.TokenValidity).Local().Format(time.DateTime)
		fmt.Fprintf(table, "%s\t%s\t%s\n", all[i].ID, issued, tokenState(&all[i], time.Now()))
	}
	return table.Flush()
}

func tokenState(t *nodes.Token, now time.Time) string {
	switch {
	case t.Returned:
		return fmt.Sprintf("used by %s at %s, in place of the silent member of that name", t.Node, t.Raft)
	case !t.Used.IsZero():
		return fmt.Sprintf("used by %s at %s", t.Node, t.Raft)
	case !t.Revoked.IsZero():
		return "revoked"
	case now.After(t.Expires):
		return "expired"
	}
	return "unused"
}

func revokeToken(out io.Writer, args []string) error {
	var id string
	n, err := nodeFromFlags(args, func(f *flag.FlagSet) { f.StringVar(&id, "id", "", "") })
	if err != nil {
		return err
	}
	if id == "" {
		return errors.New("--id is missing: xyctl token list shows it")
	}
	if _, err := fromConsole(n.Ops, nodeapi.RevokeTokenPath, nodes.WhichToken{ID: care.ID(id)}); err != nil {
		return err
	}
	_, err = fmt.Fprintln(out, "The token admits nobody now. A machine that has used it keeps the county's keys: see xyctl token list.")
	return err
}
