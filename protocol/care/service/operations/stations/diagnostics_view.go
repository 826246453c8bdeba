package stations

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// BundleType is the media type of a diagnostics bundle.
const BundleType = "application/zip"

// answerTime is how long a connected station takes to answer a request, at most.
const answerTime = time.Minute

// DiagnosticsSection is the part of a station's page from which an operator fetches its diagnostics.
type DiagnosticsSection struct {
	Request screen.Summary // no rows: there is none
	Buttons []screen.Button
}

var diagnosticsMarks = map[DiagnosticsState]screen.Mark{
	Asked:        {Kind: screen.Calm, Text: "已请求"},
	Packed:       {Kind: screen.Calm, Text: "已生成，排在病历和照片之后上传"},
	Ready:        {Kind: screen.Good, Text: "可以下载"},
	NotCollected: {Kind: screen.Bad, Text: "获取失败：卫生站无法生成诊断包"},
	TooLarge:     {Kind: screen.Bad, Text: "获取失败：诊断包超过 1 MB"},
	BundleLost:   {Kind: screen.Bad, Text: "获取失败：主机上已没有这个诊断包"},
}

func diagnosticsSection(l *care.Look, site protocol.Site) (*DiagnosticsSection, error) {
	id, v, err := CurrentDiagnostics(l, site)
	if err != nil {
		return nil, err
	}
	section, path := &DiagnosticsSection{}, "/stations/"+string(site)
	if id != "" {
		mark := diagnosticsMarks[v.State]
		if v.State == Asked && l.Now().Sub(v.Asked) > answerTime {
			mark = screen.Mark{Kind: screen.Warn, Text: "卫生站尚未回答，联网后会自动上传"}
		}
		section.Request.Rows = []screen.SummaryRow{
			{Key: "状态", Mark: &mark},
			{Key: "请求时间", Value: screen.Stamp(v.Asked)},
			{Key: "有效期至", Value: screen.Stamp(v.expiry())},
		}
	}
	if v.State == Ready {
		section.Buttons = append(section.Buttons, screen.Button{Label: "下载诊断包", Href: path + "/diagnostics.zip"})
	}
	if v.mayAskAgain(l.Now()) {
		section.Buttons = append(section.Buttons, screen.Button{
			Label:  "获取诊断包",
			Action: "/do/" + string(actAskDiagnostics),
			Fields: []screen.Hidden{{Name: "site", Value: string(site)}, {Name: "next", Value: path}},
		})
	}
	return section, nil
}

// bundleView is Personal so that each download is in the audit log. The bundle holds no personal data.
func bundleView() care.View {
	return care.Show(care.View{
		Name:     "stations.diagnostics",
		Purpose:  care.ForOperations,
		Roles:    care.Roles(care.Operator),
		Place:    care.InCounty,
		Personal: true,
	}, func(l *care.Look, in AtSite) (care.Blob, error) {
		_, v, err := CurrentDiagnostics(l, in.Site)
		if err != nil {
			return care.Blob{}, err
		}
		if v.State != Ready {
			return care.Blob{}, errNoBundle()
		}
		return care.Blob{Ref: v.Ref(), Type: BundleType, Size: v.Size}, nil
	})
}
