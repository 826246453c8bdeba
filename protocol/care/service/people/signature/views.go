package signature

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// MinePage is somebody's own keys.
type MinePage struct {
	Notice screen.Notice
	New    bool // a key can be asked for
	Fields []screen.Field
	End    care.ID // the key that can be ended, or ""
	Reason screen.Field
	Keys   screen.Table
}

func mine() care.View {
	return care.Show(care.View{Name: "signature.mine", Reads: 5, Roles: care.Signers, Purpose: care.ForOperations}, func(l *care.Look, in list.Query) (MinePage, error) {
		all, err := keysOf(l, l.Actor.ID)
		if err != nil {
			return MinePage{}, err
		}
		page := MinePage{New: true, Reason: reason(),
			Fields: []screen.Field{
				{Name: "secret.text", Label: "签名密码", Hint: "至少 8 位，要有字母和数字；不要和登录密码相同", Type: "password", Autocomplete: "new-password", MaxLength: mostPassword},
				{Name: "secret.again", Label: "再输入一遍", Type: "password", Autocomplete: "new-password", MaxLength: mostPassword},
			},
			Notice: screen.Notice{Kind: screen.Info, Title: "您尚无签名证书", Text: "设置签名密码并申请。安全管理员当面核准后就能签名，没有网络时也能签"}}
		for _, k := range all {
			switch k.Value.State {
			case Good:
				page.End = k.Ref.ID
				page.Notice = standing(&k.Value, l.Now())
			case Asked, Approved:
				page.New = false
				if page.End == "" {
					page.End = k.Ref.ID
					page.Notice = screen.Notice{Kind: screen.Calm, Title: "已申请，等待核准", Text: "请带工作证找安全管理员当面核准"}
				}
			}
		}
		page.Keys, err = keyList("我的签名证书", "/signature/mine", all, l.Now()).Show(l, in)
		return page, err
	})
}

// standing says what somebody can do with a certificate.
func standing(k *Key, now time.Time) screen.Notice {
	switch {
	case k.passed(now):
		return screen.Notice{Kind: screen.Bad, Title: "签名证书已到期，现在不能签名", Text: "请在下面重新申请，再找安全管理员当面核准。以前的签名仍然有效"}
	case k.ending(now):
		return screen.Notice{Kind: screen.Warn, Title: "签名证书快到期了", Text: "到期以前还能签名。请在下面重新申请，再找安全管理员当面核准"}
	}
	return screen.Notice{Kind: screen.Good, Title: "您可以签名", Text: "密码只有您知道，没有人能替您签名。忘记了或别人知道了，请停用后重新申请"}
}

func reason() screen.Field { return screen.Field{Name: "reason", Label: "原因", MaxLength: 200} }

type keyRow = care.Found[Key]

func keyList(title, path string, all []keyRow, now time.Time) list.List[keyRow] {
	return list.List[keyRow]{
		Title: title,
		Empty: "暂无签名证书",
		Hint:  "申请后显示在这里",
		Path:  path,
		Rows:  list.Of(all),
		Columns: []list.Column[keyRow]{
			{Label: "申请时间", Value: func(k *keyRow) any { return k.Value.Asked }},
			{Label: "状态", Value: func(k *keyRow) any { return screen.Cell{Mark: new(markOf(&k.Value, now)), Note: k.Value.Reason} }},
			{Label: "有效期到", Value: func(k *keyRow) any { return k.Value.Until }},
			{Label: "停用时间", Value: func(k *keyRow) any { return k.Value.Ended }},
		},
	}
}

func markOf(k *Key, now time.Time) screen.Mark {
	if k.passed(now) {
		return screen.Mark{Kind: screen.Warn, Text: "证书已到期"}
	}
	return map[State]screen.Mark{
		Asked:    {Kind: screen.Warn, Text: "待安全管理员核准"},
		Approved: {Kind: screen.Calm, Text: "正在签发"},
		Good:     {Kind: screen.Good, Text: "可以签名"},
		Ended:    {Kind: screen.Info, Text: "证书已停用"},
	}[k.State]
}

// KeysPage is all keys, those that wait first.
type KeysPage struct{ All screen.Table }

func keys() care.View {
	return care.Show(care.View{Name: "signature.keys", Reads: 5, Roles: []care.Role{care.Security, care.Auditor}, Purpose: care.ForOperations, Place: care.InCounty},
		func(l *care.Look, in list.Query) (page KeysPage, err error) {
			all, err := care.All(l, KeyKind, AllKeys.NewestFirst())
			if err != nil {
				return page, err
			}
			holder := list.Column[keyRow]{Label: "姓名", Value: func(k *keyRow) any {
				id := k.Value.Holder
				return screen.Cell{Text: care.StaffLabel(l, id), Note: string(id), Href: "/signature/key/" + string(k.Ref.ID)}
			}}
			waits := func(k keyRow) bool { return k.Value.State == Asked }
			waiting := slices.DeleteFunc(slices.Clone(all), func(k keyRow) bool { return !waits(k) })
			every := keyList("全部签名证书", "/signature/keys", append(waiting, slices.DeleteFunc(all, waits)...), l.Now())
			every.Columns = slices.Insert(every.Columns, 0, holder)
			page.All, err = every.Show(l, in)
			return page, err
		})
}

func nameOf(r protocol.Reader, staff care.ID) (string, error) {
	s, _, err := care.Read(r, care.StaffKind, staff)
	return s.Name, err
}

// KeyPage is one key, and what a security officer can do with it.
type KeyPage struct {
	ID            care.ID
	Facts         screen.Summary
	Approve, Ends bool
	Reason, Since screen.Field
}

func oneKey() care.View {
	return care.Show(care.View{Name: "signature.key", Reads: 5, Roles: []care.Role{care.Security, care.Auditor}, Purpose: care.ForOperations, Place: care.InCounty},
		func(l *care.Look, in Named) (KeyPage, error) {
			page := KeyPage{ID: in.Key, Reason: reason(), Since: screen.Field{Name: "since", Label: "失效日期", Hint: "丢失或泄露的日期；不填是现在", Type: "date", Optional: true}}
			k, _, err := care.Read(l, KeyKind, in.Key)
			if err != nil {
				return page, err
			}
			name, err := nameOf(l, k.Holder)
			if err != nil {
				return page, err
			}
			mark := markOf(&k, l.Now())
			page.Facts = screen.Summary{Title: name, Rows: []screen.SummaryRow{{Key: "工号", Value: string(k.Holder)}, {Key: "状态", Mark: &mark, Value: k.Reason},
				{Key: "申请时间", Value: screen.Stamp(k.Asked)}}}
			for _, f := range []screen.SummaryRow{{Key: "核准人", Value: care.StaffLabel(l, k.Approver)}, {Key: "有效期到", Value: screen.Stamp(k.Until)}, {Key: "停用时间", Value: screen.Stamp(k.Ended)}} {
				if f.Value != "" {
					page.Facts.Rows = append(page.Facts.Rows, f)
				}
			}
			officer := l.Actor.Role == care.Security
			page.Approve, page.Ends = officer && k.State == Asked, officer && k.State != Ended
			return page, nil
		})
}
