// Command xyctl installs and operates a county and its stations. It exits with 1 when a check finds a fault, and with
// 2 when it cannot do what it was asked.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"xiangyi/cmd/internal/install"
	"xiangyi/cmd/internal/version"
)

func main() {
	leaveSwap()
	os.Exit(run(os.Stdout, os.Stderr, os.Args[1:]))
}

func run(out, complaints io.Writer, args []string) int {
	if version.Asked(args) {
		args = []string{"--version"}
	}
	root := commandTree()
	root.SetOut(out)
	root.SetErr(complaints)
	root.SetArgs(separateArguments(args))
	cmd, err := root.ExecuteC()
	if err == nil {
		return 0
	}
	fmt.Fprintf(complaints, "%s: %v\n", cmd.CommandPath(), err)
	if errors.Is(err, errIll) || errors.Is(err, errFalse) || errors.Is(err, errInvalid) {
		return 1
	}
	return 2
}

// separateArguments puts "--" after a command's words. Commands parse their own flags with package flag, which accepts
// -name as well as --name; cobra would take the value in "restore -paper report" for a subcommand.
func separateArguments(args []string) []string {
	for n := min(len(args), 2); n > 0; n-- {
		words := strings.Join(args[:n], " ")
		if slices.ContainsFunc(commands, func(c command) bool { return c.words == words }) {
			return slices.Concat(args[:n], []string{"--"}, args[n:])
		}
	}
	return append([]string{}, args...) // given nil, cobra reads os.Args
}

func commandTree() *cobra.Command {
	root := &cobra.Command{
		Use:           "xyctl",
		Long:          overview,
		Example:       overviewExamples,
		Version:       version.String(),
		RunE:          needSubcommand,
		SilenceErrors: true,
		SilenceUsage:  true,
	}
	root.SetVersionTemplate("xyctl {{.Version}}\n")
	for _, g := range groups {
		root.AddGroup(&cobra.Group{ID: g.title, Title: g.title + ":"})
	}
	for _, c := range commands {
		cmd := root
		for word := range strings.FieldsSeq(c.words) {
			cmd = subcommand(cmd, word)
		}
		c.describe(cmd)
		cmd.DisableFlagParsing, cmd.RunE = true, c.execute
		if parent := cmd.Parent(); parentSummaries[parent.Name()] != "" {
			parent.Example = strings.TrimPrefix(parent.Example+"\n"+cmd.Example, "\n")
		}
	}
	return root
}

// subcommand finds or creates a child.
func subcommand(parent *cobra.Command, word string) *cobra.Command {
	for _, child := range parent.Commands() {
		if child.Name() == word {
			return child
		}
	}
	child := &cobra.Command{Use: word, Short: parentSummaries[word], RunE: needSubcommand, DisableFlagsInUseLine: true}
	if !parent.HasParent() {
		child.GroupID = groupOf(word)
	}
	parent.AddCommand(child)
	return child
}

func needSubcommand(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return fmt.Errorf("unknown command %q\n\n%s", args[0], cmd.UsageString())
	}
	return fmt.Errorf("name a command\n\n%s", cmd.UsageString())
}

func (c command) execute(cmd *cobra.Command, args []string) error {
	if len(args) > 0 && args[0] == "--" {
		args = args[1:]
	}
	if len(args) > 0 && slices.Contains([]string{"-h", "-help", "--help"}, args[0]) {
		return cmd.Help()
	}
	owners := install.NoteOwners(installationPaths(args)...)
	err := c.run(cmd.OutOrStdout(), args)
	err = errors.Join(err, owners.Restore())
	if errors.Is(err, flag.ErrHelp) {
		return cmd.Help()
	}
	return err
}
