package dashboard

import (
	"fmt"
	"slices"
	"strconv"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

func homeSummary(role care.Role) parts.HomeSummary {
	return parts.HomeSummary{Role: role, Title: "本月运营", Link: "运营看板", Path: "/dashboard", Read: keyFigures}
}

// keyFigures gives the present month beside the one before.
func keyFigures(l *care.Look) (out parts.KeyFigures, _ error) {
	p, err := loadReport(l, Selection{})
	if err != nil {
		return out, fmt.Errorf("load the month's report: %w", err)
	}
	if p.checkpoint.incomplete() {
		out.Caveat = "正在统计已有记录，数字还不完整"
	}
	for _, x := range slices.Concat([]indicator{visits, revenue}, headline) {
		item := parts.KeyFigure{Label: x.label}
		if now := x.of(p.current()); now.known {
			item.Value = now.String()
		}
		if before := x.of(p.previous()); before.known {
			item.Note, item.NoteArg = "上月 %s", before.String()
		}
		out.Items = append(out.Items, item)
	}
	if p.silent > 0 {
		out.Items = append(out.Items, parts.KeyFigure{
			Label: "当月无数据的站点",
			Value: strconv.Itoa(p.silent),
			Path:  "/dashboard#sites",
			Alert: true,
		})
	}
	return out, nil
}

func openFindings(l *care.Look) ([]care.Count, error) {
	const path = "/dashboard/findings"
	if !l.MayOpen(path) {
		return nil, nil
	}
	n, err := care.Tally(l, findingsByState.Where(stateOpen))
	return []care.Count{{Label: "未完成的整改任务", Icon: "list-checks", Path: path, Count: n, Figure: true}}, err
}
