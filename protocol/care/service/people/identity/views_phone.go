package identity

import (
	"encoding/base64"
	"html/template"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/qr"
)

const myMobilePath = "/identity/me/mobile"

// QRCode is an address with its picture.
type QRCode struct {
	Link  string
	Image template.URL
}

func qrCode(link string) (*QRCode, error) {
	png, err := qr.PNG(link, 10)
	return &QRCode{link, template.URL("data:image/png;base64," + base64.StdEncoding.EncodeToString(png))}, err
}

// HandoverPage shows the code that a resident scans.
type HandoverPage struct {
	Code *QRCode // nil once a phone has used it
	File bool
	From string
}

// Frame leads back to the page that is being handed over.
func (p HandoverPage) Frame(c *screen.Chrome) {
	if !p.File {
		c.Back = p.From
	}
}

type handoverInput struct {
	Handover care.ID `json:"handover"`
}

func handoverPage() care.View {
	return care.Show(care.View{
		Name: "identity.handover", Reads: 5, Roles: []care.Role{care.Resident}, Errand: care.ErrandAny,
		Purpose: care.ForIdentity, Place: care.AtStation, Personal: true,
	}, func(l *care.Look, in handoverInput) (HandoverPage, error) {
		h, _, err := care.Read(l, HandoverKind, in.Handover)
		if err != nil || h.Person != l.Actor.ID { // not Own: a proxy must not get a code that signs in as the ward
			return HandoverPage{}, orElse(err, protocol.Refuse("not-yours", "这不是您本人的记录"))
		}
		l.Saw(h.Person, 1)
		out := HandoverPage{File: h.File, From: h.Path}
		county, err := offered(l)
		if err == nil && !h.Used {
			out.Code, err = qrCode(county.Phone + HandoverLinkPath + h.Token)
		}
		return out, err
	})
}

// MobilePage tells where the phone channel is, and signs a lost phone out.
type MobilePage struct {
	Code   *QRCode // nil where the county serves no phones
	Revoke screen.Button
	Done   *screen.Notice
}

type mobileInput struct {
	Done bool `json:"done,omitzero"`
}

func myMobile() care.View {
	return care.Show(care.View{
		Name: "identity.my-mobile", Roles: []care.Role{care.Resident}, Purpose: care.ForIdentity,
	}, func(l *care.Look, in mobileInput) (MobilePage, error) {
		out := MobilePage{Revoke: screen.Button{
			Label: "退出其他手机，解除微信绑定", Icon: "log-out", Action: "/do/identity.revoke-phones",
			Fields: []screen.Hidden{
				{Name: "person", Value: string(care.Self(l.Actor))},
				{Name: "next", Value: myMobilePath + "?done=true"},
			},
		}}
		if in.Done {
			out.Done = &screen.Notice{Kind: screen.Good, Text: "已经记下。县里收到后，其他手机和微信都要重新验证身份。"}
		}
		county, err := offered(l)
		if err == nil && county.Phone != "" {
			out.Code, err = qrCode(county.Phone)
		}
		return out, err
	})
}

// StationContact takes the place of the kiosk's bell on a phone.
type StationContact struct {
	Name, Address string
	Phone         string // digits
	Number        string // Phone as it is written
	Doctors       string // who covers the station today
	Hours         string
}

func stationContact() care.View {
	return care.Show(care.View{
		Name: "identity.station-contact", Roles: []care.Role{care.Resident}, Errand: care.ErrandAny,
		Purpose: care.ForIdentity, Place: care.InCounty, Personal: true,
	}, func(l *care.Look, _ struct{}) (StationContact, error) {
		_, p, _, err := aboutMe(l)
		if err != nil || p.Home == "" {
			return StationContact{}, err
		}
		_, station, err := care.OrganisationAt(l, p.Home)
		if err != nil {
			return StationContact{}, err
		}
		doctors, err := care.DoctorsCovering(l, p.Home)
		var names []string
		for _, id := range doctors {
			names = append(names, care.StaffLabel(l, id))
		}
		return StationContact{
			Name:    station.Name,
			Address: station.Address,
			Phone:   digits(station.Phone),
			Number:  station.Phone,
			Doctors: strings.Join(names, " · "),
			Hours:   station.Hours,
		}, err
	})
}
