package main

import (
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"text/tabwriter"

	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/boot"
	"xiangyi/edge/stationapi"
	"xiangyi/protocol/seal"
)

// The county's own secret is changed in steps that can each wait for days (protocol/seal/DESIGN.md, Rotation).

// keysRotate draws the next secret. A county's does nothing until every node has the file.
func keysRotate(out io.Writer, args []string) error {
	var secrets, config string
	if err := options("keys rotate", args, func(f *flag.FlagSet) {
		f.StringVar(&secrets, "secrets", "", "")
		f.StringVar(&config, "config", "", "")
	}); err != nil {
		return err
	}
	if config != "" {
		return stationRotates(out, config)
	}
	if secrets == "" {
		return errors.New("--secrets (the county's), or --config (a station's) is missing")
	}
	number := uint32(0)
	if err := changeCountySecrets(secrets, func(s *seal.Secrets) error {
		err := s.Draw(rand.Reader)
		number = s.Newest()
		return err
	}); err != nil {
		return err
	}
	return line(out, map[string]any{"secret": number, "offsite": renewKit,
		"next": passOn + "; do not run this on each of them: xyctl keys state says when it counts"})
}

// stationRotates leaves it to the station: nobody else writes its papers.
func stationRotates(out io.Writer, config string) error {
	var at machine
	if err := boot.Look(config, &at); err != nil {
		return err
	}
	if at.Papers == "" {
		return fmt.Errorf("%s names no papers: this machine was set up by hand, name its file of secrets (--secrets), and start it again", config)
	}
	if err := stationapi.AskTurn(at.Papers); err != nil {
		return err
	}
	return line(out, map[string]string{"next": "start the station again: it draws its next secret then"})
}

// keysState prints a line for each node.
func keysState(out io.Writer, args []string) error {
	_, all, err := askOne("keys state", args, func(*flag.FlagSet) {})
	if err != nil {
		return err
	}
	t := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	fmt.Fprintf(t, "the county seals by secret %d\n", all.Secret)
	if s := &all.Signs; s.Next != "" {
		fmt.Fprintf(t, "it signs with key %s, and from %s on with %s\n", s.Now, chinaStamp(s.From), s.Next)
	}
	for i := range all.Nodes {
		if n := &all.Nodes[i]; n.Belongs {
			fmt.Fprintf(t, "%s\t%s\n", n.Name, secretsOf(&all, n))
		}
	}
	return t.Flush()
}

func secretsOf(all *nodeapi.NodeList, n *nodeapi.LiveNode) string {
	older := slices.DeleteFunc(slices.Clone(n.Needs), func(number uint32) bool { return number >= all.Secret })
	newest := slices.MaxFunc(newestOf(all), func(a, b seal.Mark) int { return int(a.Number) - int(b.Number) })
	switch {
	case len(n.Secrets) == 0:
		return "does not say: it is silent"
	case !slices.Contains(n.Secrets, newest):
		return fmt.Sprintf("lacks secret %d, or has another of that number: run xyctl keys import on it, and start it again", newest.Number)
	case !slices.Contains(n.Signs, lastKey(all)):
		return fmt.Sprintf("lacks key %s, with which the county is to sign: run xyctl keys import on it, and start it again", lastKey(all))
	case len(older) > 0:
		return fmt.Sprintf("brings its records under the new secret; until then it needs %v, too", older)
	}
	return "well"
}

// lastKey is the mark of the newest key with which the county signs, or will: that of the longest list.
func lastKey(all *nodeapi.NodeList) string {
	var longest []string
	for i := range all.Nodes {
		if n := &all.Nodes[i]; n.Belongs && len(n.Signs) > len(longest) {
			longest = n.Signs
		}
	}
	if len(longest) == 0 {
		return ""
	}
	return longest[len(longest)-1]
}

// newestOf lists the newest secret of each node; a zero one stands for all that say nothing.
func newestOf(all *nodeapi.NodeList) []seal.Mark {
	out := []seal.Mark{{}}
	for i := range all.Nodes {
		if n := &all.Nodes[i]; n.Belongs && len(n.Secrets) > 0 {
			out = append(out, n.Secrets[0])
		}
	}
	return out
}

// ofSecrets says what a change of the county's secret waits for.
func (a *answer) ofSecrets(add func(code string, grave bool, what, do, whatZH, doZH string)) {
	s := &a.node.Secrets
	if s.Waits() {
		add("secret-waits", false, fmt.Sprintf("it has the county's secret %d, and the county seals by %d still: a node lacks it, or is silent", s.Newest, s.Now),
			"xyctl keys state says which; run xyctl keys import on it, and start it again",
			fmt.Sprintf("它已有第 %d 个县密钥，但全县仍在用第 %d 个：有节点还没有，或没有应答", s.Newest, s.Now), "用 xyctl keys state 查看是哪个节点，在它上面运行 xyctl keys import 后重启")
	}
	if s.Unsaid {
		add("key-waits", false, "it has the key with which the county signs next, and nobody heard of it yet: a node lacks it, or is silent",
			"xyctl keys state says which; run xyctl keys import on it, and start it again",
			"它已有下一个县签名密钥，但还没有公布：有节点还没有，或没有应答", "用 xyctl keys state 查看是哪个节点，在它上面运行 xyctl keys import 后重启")
	}
	if s.Renews() {
		add("secret-renews", false, "its records are being brought under the new secret: older ones are still needed", "nothing; take none out of the file until this is gone",
			"数据和索引正在换用新密钥，旧密钥还需要", "不用处理；完成之前不要从密钥文件里去掉旧密钥")
	}
}

// keysRetire takes out of the file what no node's records rest under.
func keysRetire(out io.Writer, args []string) error {
	var secrets, node string
	if err := options("keys retire", args, func(f *flag.FlagSet) {
		f.StringVar(&secrets, "secrets", "", "")
		f.StringVar(&node, "node", "", "")
	}); err != nil {
		return err
	}
	if secrets == "" || node == "" {
		return errors.New("--secrets (the county's) and --node (any node's operators' address) are needed")
	}
	all, err := listed(node)
	if err != nil {
		return err
	}
	var gone []uint32
	if err := changeCountySecrets(secrets, func(s *seal.Secrets) error {
		if err := mayRetire(&all, s.Newest()); err != nil {
			return err
		}
		gone = s.Retire(all.Secret)
		return nil
	}); err != nil {
		return err
	}
	next := passOn + "; keep a copy of the file from before as long as there are backups from before"
	if len(gone) == 0 {
		next = "nothing had to go: the first secret stays, since more than values hangs on it"
	}
	return line(out, map[string]any{"retired": gone, "next": next})
}

// mayRetire refuses while any node of the county may need an older secret.
func mayRetire(all *nodeapi.NodeList, newest uint32) error {
	if all.Secret != newest {
		return fmt.Errorf("the county seals by secret %d, and the newest in this file is %d: xyctl keys state says what it waits for", all.Secret, newest)
	}
	for i := range all.Nodes {
		n := &all.Nodes[i]
		switch {
		case !n.Belongs:
		case len(n.Secrets) == 0:
			return fmt.Errorf("node %s does not say what it needs: let it run, or remove it from the county", n.Name)
		case !slices.Equal(n.Needs, []uint32{newest}):
			return fmt.Errorf("node %s still has records under older secrets %v: they come under the new one while it runs, ask again later", n.Name, n.Needs)
		}
	}
	return nil
}
