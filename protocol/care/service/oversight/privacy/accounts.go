package privacy

import (
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// accounts tells an auditor who works with the county and what was thought of it, how long things are kept, and what
// was destroyed.
func accounts(r protocol.Reader, from, to time.Time) ([]care.Account, error) {
	uses, err := assessed(r)
	if err != nil {
		return nil, err
	}
	keeps := care.Account{Name: "retention", Title: "数据保存期限", Columns: []string{"数据", "名称", "负责人", "用途", "存多久"}}
	for _, h := range care.Holdings() {
		keeps.Rows = append(keeps.Rows, []string{string(h.Kind), names().Kinds[h.Kind], string(h.Owner), string(h.Purpose), keptName(h.Kept)})
	}
	gone, err := destroyed(r, from, to)
	if err != nil {
		return nil, err
	}
	tables := care.Account{Name: "tables", Title: "批准过的权限表", Columns: []string{"时间", "校验码", "批准人"}}
	t, err := care.ReadOrNone(r, TablesKind, tablesRef.ID)
	for _, a := range t.Approved {
		tables.Rows = append(tables.Rows, []string{care.AccountTime(a.At), a.Digest, string(a.By)})
	}
	return []care.Account{uses, keeps, gone, tables}, err
}

// assessed has a row for each term that ever was, whatever the span: the law wants assessments for three years.
func assessed(r protocol.Reader) (care.Account, error) {
	out := care.Account{Name: "partners", Title: "用途、合作方和影响评估", Columns: []string{"编号", "用途或合作方", "用到的信息", "合同", "到哪天", "影响", "办法", "评估人", "评估时间", "批准人", "批准时间", "撤回", "停止", "说明"}}
	found, err := care.All(r, care.UseKind, care.AllUses)
	if err != nil {
		return out, err
	}
	for _, f := range found {
		terms, err := everyTerm(r, f.Ref)
		if err != nil {
			return out, err
		}
		for _, t := range terms {
			out.Rows = append(out.Rows, []string{string(f.Ref.ID), f.Value.Title, f.Value.Data, t.Contract, t.Until, t.Risk, t.Measures, string(t.Assessor), care.AccountTime(t.Assessed),
				string(t.Approver), care.AccountTime(t.Since), care.AccountTime(t.Withdrawn), care.AccountTime(t.Ended), t.Words})
		}
	}
	return out, nil
}

// everyTerm reads an entry's history: each term as it stood last, those too that the entry itself has no room for.
func everyTerm(r protocol.Reader, ref protocol.Ref) (out []care.Term, err error) {
	history, err := r.History(ref)
	at := map[time.Time]int{} // by when it was assessed
	for i := 0; i < len(history) && err == nil; i++ {
		var u care.Use
		err = history[i].Decode(&u)
		for _, t := range u.Terms {
			if t.Assessed.IsZero() {
				continue
			}
			n, known := at[t.Assessed]
			if !known {
				n, out = len(out), append(out, t)
				at[t.Assessed] = n
			}
			out[n] = t
		}
	}
	return out, err
}

func destroyed(r protocol.Reader, from, to time.Time) (care.Account, error) {
	out := care.Account{Name: "destroyed", Title: "销毁清单", Columns: []string{"提出时间", "几条", "什么", "校验码", "提出人", "批准人", "完成时间"}}
	found, err := care.All(r, DestructionKind, AllDestructions.Since(from).Before(to))
	for _, f := range found {
		c := &f.Value
		out.Rows = append(out.Rows, []string{care.AccountTime(c.At), strconv.Itoa(c.Records), strings.Join(c.Kinds, "；"), c.Digest, string(c.Proposed), string(c.Approved), care.AccountTime(c.Done)})
	}
	return out, err
}
