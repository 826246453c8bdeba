package prescription

import (
	"errors"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// CheckPage says whether a paper is real and can still be used. It says nothing of what stands on it.
type CheckPage struct {
	Code   screen.Field
	Answer *screen.Notice
	Facts  screen.Summary
}

var everybody = care.Roles(care.Visitor, care.Resident, care.Staff)

func check() care.View {
	return care.Show(care.View{Name: "prescription.check", Reads: 4, Unseen: true, Roles: everybody, Purpose: care.ForOperations, Personal: true}, func(l *care.Look, in counter.Question) (CheckPage, error) {
		out := CheckPage{Code: screen.Field{Name: "code", Label: "完整取药码", Hint: "印在处方上，16 位，字母和数字", Value: in.Code, MaxLength: 60, Width: 20}}
		if strings.TrimSpace(in.Code) == "" {
			return out, nil
		}
		say := func(kind screen.Kind, title, text string) (CheckPage, error) {
			out.Answer = &screen.Notice{Kind: kind, Title: title, Text: text}
			return out, nil
		}
		code := counter.ReadCode(in.Code)
		if code == "" {
			return say(screen.Warn, "这不是一个取药码", "取药码是 16 位字母和数字，没有 I、L、O、U。")
		}
		right, _, err := rx.RightOf(l, code)
		if _, none := protocol.AsRefusal(err); none {
			return say(screen.Warn, "没有查到这张处方", "请检查有没有输错。刚审核的处方可能还没有传到这里，可以到县医院或联网后再查。")
		}
		if err != nil {
			return out, err
		}
		c, err := rx.Read(l, right.Prescription)
		if _, none := protocol.AsRefusal(err); none || errors.Is(err, protocol.ErrNotFound) {
			return say(screen.Warn, "没有查到这张处方", "请检查有没有输错。刚审核的处方可能还没有传到这里，可以到县医院或联网后再查。")
		}
		if err != nil {
			return out, err
		}
		l.Saw(c.Person, 1)
		out.Facts = screen.Summary{Title: "请和纸上对照", Rows: []screen.SummaryRow{{Key: "日期", Value: rx.DayOf(c.At)}, {Key: "几种药", Value: strconv.Itoa(len(c.Lines))}, {Key: "有效期到", Value: rx.DayOf(c.Until().AddDate(0, 0, -1))}}}
		switch {
		case c.Review.Code != code || c.State == medicationrequest.Stopped:
			return say(screen.Bad, "处方是真的，但已经作废", "不能再用它取药。")
		case c.State == medicationrequest.Handed:
			return say(screen.Info, "处方是真的，药已经取走", "取药码只能用一次。")
		case c.State == medicationrequest.Void:
			return say(screen.Warn, "处方是真的，但已过有效期", "不能再用它取药。")
		}
		return say(screen.Good, "这张处方是真的，还没有取药", "请对照下面的信息，一样才没有被改过。")
	})
}
