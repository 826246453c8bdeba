// Package subscribers is the service of outside systems that hear when something changes in the county: a regional
// platform, a data warehouse. They hear which kind of record changed and where, with tokens for people, and nothing that
// a record says. It keeps who they are; how they are told is cloud/gateway/outlet. It also keeps the clients of the FHIR
// interface, cloud/connect/fhir.
package subscribers

import (
	"crypto/x509"
	"embed"
	"encoding/pem"
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/enrol"
)

//go:embed screens words
var screens embed.FS

// KindSubscriber is the kind of their records.
const KindSubscriber protocol.Kind = "subscriber"

const subscribersPath = "/subscribers"

// subscriberGrants lists everything that a subscriber can be granted.
var subscriberGrants = append(slices.Clip(care.Classes), prescribing)

// Subscriber is one outside system. ID: its short name.
type Subscriber struct {
	Name  string    `json:"name"`
	Title string    `json:"title"`
	Why   string    `json:"why"`             // for what it needs to hear
	Reads []string  `json:"reads,omitempty"` // of subscriberGrants
	Key   string    `json:"key,omitempty"`   // fingerprint of its certificate's key; empty: it hears nothing any more
	By    care.ID   `json:"by"`
	At    time.Time `json:"at"`

	Rest protocol.Rest `json:",unknown"`
}

var (
	SubscriberKind = care.Declare[Subscriber](KindSubscriber, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Decider: care.Security})
	AllSubscribers = SubscriberKind.Index(protocol.Index{Name: "all"})
)

// Classes lists the data classes that it may fetch, sorted.
func (s *Subscriber) Classes() []string {
	all := slices.Compact(sorting.Sorted(slices.Values(s.Reads)))
	return slices.DeleteFunc(all, func(name string) bool { return name == GrantPrescribing })
}

// All lists them.
func All(r protocol.Reader) ([]Subscriber, error) {
	found, err := care.All(r, SubscriberKind, AllSubscribers)
	var out []Subscriber
	for i := range found {
		out = append(out, found[i].Value)
	}
	return out, err
}

// Hears reports whether a subscriber may listen now: it has a key, and its contract and assessment hold.
func (s *Subscriber) Hears(r protocol.Reader) (bool, error) {
	if s.Key == "" {
		return false, nil
	}
	err := care.MayGive(r, care.SubscriberPartner(s.Name))
	if _, refused := protocol.AsRefusal(err); refused {
		return false, nil
	}
	return err == nil, err
}

func partners(r protocol.Reader) (out []care.Partner, err error) {
	all, err := All(r)
	for i := range all {
		if s := &all[i]; s.Key != "" {
			out = append(out, care.Partner{Name: care.SubscriberPartner(s.Name), Title: s.Title})
		}
	}
	return out, err
}

// Service is the outside subscribers. roster has the services whose data they may fetch.
func Service(roster ...care.Service) care.Service {
	return withPush(withFHIR(care.Service{
		Name: "subscribers", Title: "外部订阅", Screens: screens,
		Kinds:   []care.Kind{SubscriberKind.Kind()},
		Actions: []care.Action{admit(), end()},
		Views:   []care.View{listView(), data(roster)}, Partners: partners,
		Contributes: []care.Contribution{
			care.WorkCounts{Count: grantsToReview, Live: []protocol.Kind{KindSubscriber, KindClient}},
		},
		Pages: []care.Page{{Path: subscribersPath, Channels: "portal", View: "subscribers.list", Template: "subscribers/list", Title: "外部订阅",
			Entry: &care.Entry{Icon: "send", Label: "外部订阅", Order: 92}}},
	}))
}

func step(name protocol.ActionName, title string) care.Action {
	return care.Action{Name: name, Title: title, Roles: []care.Role{care.Security}, Purpose: care.ForOperations, Lane: protocol.Administrative,
		Place: care.InCounty, Assured: 2}
}

// Newcomer is the input of subscribers.admit.
type Newcomer struct {
	Name        string   `json:"name"`
	Title       string   `json:"title"`
	Why         string   `json:"why"`
	Reads       []string `json:"reads,omitempty"`       // classes that it may fetch
	Certificate string   `json:"certificate,omitempty"` // PEM; the subscriber made it and keeps its key
	Replace     bool     `json:"replace,omitzero"`      // it is being edited, and keeps its key if there is no Certificate
}

// key is the fingerprint that the subscriber is known by from now on.
func (in *Newcomer) key(r protocol.Reader) (string, error) {
	old, err := Named(r, in.Name)
	if err != nil {
		return "", err
	}
	if in.Replace && old.Key != "" && strings.TrimSpace(in.Certificate) == "" {
		return old.Key, nil
	}
	block, _ := pem.Decode([]byte(in.Certificate))
	if block == nil {
		return "", errCertificate()
	}
	c, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		return "", errCertificate()
	}
	if r.Now().After(c.NotAfter) {
		return "", protocol.Refuse("certificate-over", "这张证书已经过期，请对方换一张").OnField("certificate")
	}
	return enrol.BoxOf(c).String(), nil
}

// admit lets a system listen, or gives one another key.
func admit() care.Action {
	return care.Do(step("subscribers.admit", "允许外部系统订阅"), func(d *care.Deed, in Newcomer) error {
		s := Subscriber{Name: in.Name, Title: strings.TrimSpace(in.Title), Why: strings.TrimSpace(in.Why), Reads: in.Reads, By: d.Actor.ID, At: d.Now()}
		switch {
		case !protocol.Site(in.Name).Valid():
			return protocol.Refuse("name-form", "简称只用小写字母、数字和短横线，最多 24 个").OnField("name")
		case s.Title == "":
			return protocol.Refuse("title-missing", "请写明是哪个单位的什么系统").OnField("title")
		case len([]rune(s.Why)) < 4:
			return protocol.Refuse("reason-missing", "请写明订阅的用途，至少 4 个字").OnField("why")
		case slices.ContainsFunc(in.Reads, func(name string) bool {
			return !slices.ContainsFunc(subscriberGrants, func(c care.Class) bool { return c.Name == name })
		}):
			return protocol.Refuse("no-class", "没有这一类").OnField("reads")
		case linksUnentitled(in.Reads, visitClasses):
			return errLinkage()
		}
		var err error
		if s.Key, err = in.key(d); err != nil {
			return err
		}
		all, err := All(d)
		if err != nil {
			return err
		}
		for i := range all {
			if all[i].Key == s.Key && all[i].Name != s.Name {
				return protocol.Refuse("same-key", "另一个订阅已经用这把密钥，请对方另做一张证书").OnField("certificate")
			}
		}
		return s.write(d)
	})
}

func errCertificate() error {
	return protocol.Refuse("certificate-form", "这不是证书。请粘贴对方的证书，从 BEGIN CERTIFICATE 到 END CERTIFICATE；不要他们的密钥").OnField("certificate")
}

func (s *Subscriber) write(d *care.Deed) error {
	return care.Put(d, SubscriberKind, care.ID(s.Name), s)
}

// Which names one.
type Which struct {
	Name string `json:"name"`
}

// end has a system hear nothing any more, from this moment on.
func end() care.Action {
	return care.Do(step("subscribers.end", "停止外部订阅"), func(d *care.Deed, in Which) error {
		s, _, err := care.Read(d, SubscriberKind, care.ID(in.Name))
		if errors.Is(err, protocol.ErrNotFound) || err == nil && s.Key == "" {
			return protocol.Refuse("no-subscriber", "没有这个订阅，或者已经停止").Offer(subscribersPath)
		}
		if err != nil {
			return err
		}
		s.Key, s.By, s.At = "", d.Actor.ID, d.Now()
		return s.write(d)
	})
}

// List is the page.
type List struct {
	Table  screen.Table
	Edit   string
	Fields []screen.Field // of the form; none for who may only look
	Reads  screen.Choices
}

func listView() care.View {
	return care.Show(care.View{
		Name: "subscribers.list", Roles: care.Roles(care.Security, care.Operator, care.Auditor), Purpose: care.ForOperations, Place: care.InCounty,
	}, func(l *care.Look, in ListQuery) (out List, err error) {
		all, err := All(l)
		if err != nil {
			return out, err
		}
		out.Table, err = list.List[list.Values]{
			Title: "外部订阅",
			Empty: "没有外部系统在订阅",
			Hint:  "订阅的系统只知道哪类记录有变化，看不到姓名、号码和内容",
			Path:  subscribersPath,
			Rows:  list.Mapped(list.Of(all), func(s Subscriber) (list.Values, error) { return s.row(l) }),
			Columns: list.Headed([]screen.Column{
				{Label: "系统"}, {Label: "简称"}, {Label: "为什么需要"}, {Label: "状态"}, {Label: "操作", Hidden: true},
			}),
		}.Show(l, in.Query)
		if l.Actor.Role == care.Security {
			var edited Subscriber
			if i := slices.IndexFunc(all, func(s Subscriber) bool { return s.Name == in.Edit }); i >= 0 {
				edited = all[i]
			}
			out.form(&edited)
		}
		return out, err
	})
}

func (p *List) form(s *Subscriber) {
	p.Edit = s.Name
	p.Fields = []screen.Field{{Name: "title", Label: "单位及系统名称", Value: s.Title, MaxLength: 60}}
	certificate := screen.Field{Name: "certificate", Label: "对方的证书", Hint: "不要对方的密钥", Type: "textarea", MaxLength: 8000}
	if p.Edit == "" {
		p.Fields = append(p.Fields, screen.Field{Name: "name", Label: "简称", Hint: "小写字母、数字和短横线", MaxLength: 24, Width: 24})
	}
	if s.Key != "" {
		certificate.Hint, certificate.Optional = "不更换证书时留空", true
	}
	p.Fields = append(p.Fields, screen.Field{Name: "why", Label: "订阅用途", Value: s.Why, MaxLength: 200}, certificate)
	p.Reads = screen.Choices{
		Name: "reads", Legend: "监管数据范围", Many: true,
		Hint: "只有监管平台需要；里面没有居民的信息。“用药”不能和“电子病历”或“电子处方”同时授予，除非加选“医生用药明细”",
	}
	for _, g := range subscriberGrants {
		option := screen.Option{Value: g.Name, Label: g.Title, Checked: slices.Contains(s.Reads, g.Name)}
		p.Reads.Options = append(p.Reads.Options, option)
	}
}

func (s *Subscriber) row(l *care.Look) (list.Values, error) {
	mark, why, stop := screen.Mark{Kind: screen.Info, Text: "已停止"}, "", screen.Cell{}
	if s.Key != "" {
		mark = screen.Mark{Kind: screen.Good, Text: "可以订阅"}
		if s.needsReview() {
			mark, why = screen.Mark{Kind: screen.Warn, Text: "授权待复核"}, linkageWords
		}
		err := mayReceive(l, care.SubscriberPartner(s.Name), s.Reads)
		if refusal, refused := protocol.AsRefusal(err); refused {
			mark, why = screen.Mark{Kind: screen.Bad, Text: "已暂停"}, refusal.Words
		} else if err != nil {
			return list.Values{}, err
		}
		if l.Actor.Role == care.Security {
			fields := []screen.Hidden{{Name: "name", Value: s.Name}, {Name: "next", Value: subscribersPath}}
			stop.Buttons = []screen.Button{
				{Label: "修改", Href: subscribersPath + "?edit=" + s.Name},
				{Label: "停止", Action: "/do/subscribers.end", Fields: fields},
			}
		}
	}
	return list.Row("", []screen.Cell{{Text: s.Title}, {Text: s.Name}, {Text: s.Why, Recorded: true}, {Mark: &mark, Note: why}, stop}), nil
}
