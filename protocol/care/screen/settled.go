package screen

import (
	"bytes"
	"html/template"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"text/template/parse"
)

// settle does once what templates would do at each execution. They are bound to one language and icon set, so it writes
// {{t "时间"}}, {{icon "check"}} and {{.Asset "app.js"}} into their text. Of words it touches only those that
// html/template would print as they are, between two tags or in an attribute that people read; the rest stay a call.
// It also leads the calls of memoized templates through their cache.
func settle(t *template.Template, say func(zh string) string, icon func(name string) template.HTML) {
	s := settler{say: say, icon: icon, memoized: map[string]bool{}}
	templates := slices.DeleteFunc(t.Templates(), func(one *template.Template) bool { return one.Tree == nil })
	for _, one := range templates {
		if root := one.Tree.Root; len(root.Nodes) > 0 && isMemoizeMark(root.Nodes[0]) {
			s.memoized[one.Name()], root.Nodes = true, root.Nodes[1:]
		}
	}
	for _, one := range templates {
		s.list(one.Tree.Root)
	}
}

func isMemoizeMark(n parse.Node) bool {
	return n.Type() == parse.NodeAction && n.String() == "{{"+memoizeMark+"}}"
}

type settler struct {
	say      func(zh string) string
	icon     func(name string) template.HTML
	memoized map[string]bool // by name
}

func (s settler) list(l *parse.ListNode) {
	if l == nil {
		return
	}
	for i, n := range l.Nodes {
		switch n := n.(type) {
		case *parse.IfNode:
			s.branch(&n.BranchNode)
		case *parse.RangeNode:
			s.branch(&n.BranchNode)
		case *parse.WithNode:
			s.branch(&n.BranchNode)
		case *parse.TemplateNode:
			if n.Pipe != nil && s.memoized[n.Name] {
				l.Nodes[i] = memoizedCall(n)
			}
		case *parse.ActionNode:
			isPlain := func() bool { return i > 0 && i+1 < len(l.Nodes) && plain(l.Nodes[i-1], l.Nodes[i+1]) }
			if text, ok := s.constant(n, isPlain); ok {
				l.Nodes[i] = &parse.TextNode{NodeType: parse.NodeText, Pos: n.Pos, Text: []byte(text)}
			}
		}
	}
}

func (s settler) branch(b *parse.BranchNode) {
	s.list(b.List)
	s.list(b.ElseList)
}

func memoizedCall(n *parse.TemplateNode) parse.Node {
	name := &parse.StringNode{NodeType: parse.NodeString, Pos: n.Pos, Quoted: strconv.Quote(n.Name), Text: n.Name}
	args := []parse.Node{parse.NewIdentifier(callMemoized).SetPos(n.Pos), name, n.Pipe}
	call := &parse.CommandNode{NodeType: parse.NodeCommand, Pos: n.Pos, Args: args}
	pipe := &parse.PipeNode{NodeType: parse.NodePipe, Pos: n.Pos, Line: n.Line, Cmds: []*parse.CommandNode{call}}
	return &parse.ActionNode{NodeType: parse.NodeAction, Pos: n.Pos, Line: n.Line, Pipe: pipe}
}

// constant gives what an action prints, if that is always the same.
func (s settler) constant(n *parse.ActionNode, isPlain func() bool) (text string, ok bool) {
	if len(n.Pipe.Decl) != 0 || len(n.Pipe.Cmds) != 1 || len(n.Pipe.Cmds[0].Args) != 2 {
		return "", false
	}
	arg, fixed := n.Pipe.Cmds[0].Args[1].(*parse.StringNode)
	if !fixed {
		return "", false
	}
	switch n.Pipe.Cmds[0].Args[0].String() {
	case "t":
		text = s.say(arg.Text)
		return text, isPlain() && !strings.ContainsAny(text, "&<>\"'+\x00")
	case "icon":
		return string(s.icon(arg.Text)), true
	case ".Asset", "$.Asset":
		return Page{}.Asset(arg.Text), true
	}
	return "", false
}

var (
	readable = regexp.MustCompile(`\s(data-label|aria-label|title|placeholder|alt)="$`)
	coded    = regexp.MustCompile(`(?i)<(script|style)[^<]*>$`)
)

// plain tells whether words between these two are text that html/template would only escape.
func plain(before, after parse.Node) bool {
	b, known := before.(*parse.TextNode)
	a, also := after.(*parse.TextNode)
	switch {
	case !known || !also:
		return false
	case bytes.HasPrefix(a.Text, []byte("<")):
		return bytes.HasSuffix(b.Text, []byte(">")) && !coded.Match(b.Text)
	default:
		return bytes.HasPrefix(a.Text, []byte(`"`)) && readable.Match(b.Text)
	}
}
