package prescription

import (
	"strings"

	"xiangyi/protocol/care/screen"
)

// Warns reports whether the state must be read before the medicines, as that of a cancelled prescription must.
func (p ReadPage) Warns() bool { return p.State.Kind == screen.Warn || p.State.Kind == screen.Bad }

// Settled reports whether all that there is to say about the payment is that it was made.
func (p ReadPage) Settled() bool {
	return p.Pay != nil && p.Pay.Paid > 0 && p.Pay.Due == 0 && p.Pay.Note == ""
}

// PlaceButton leads to the places to collect from.
func (p ReadPage) PlaceButton() screen.Button {
	b := screen.Button{Label: "选择到哪里取药", Icon: "map-pin", Href: "/prescription/places/" + string(p.ID)}
	switch {
	case p.Shipment != "" && p.Address != "":
		b.Label = "改成自己取"
	case p.Place != "":
		b.Label = "换个地方取药"
	}
	return b
}

// Buttons are what most residents want beside the next step.
func (p ReadPage) Buttons() []screen.Button {
	var out []screen.Button
	if p.mayChangePlace() && p.placeInDoubt() {
		out = append(out, p.PlaceButton())
	}
	if p.Shipment != "" && !p.nextLeadsTo("/prescription/shipment/") {
		out = append(out, screen.Button{Label: "配送进度", Icon: "send", Href: "/prescription/shipment/" + string(p.Shipment)})
	}
	for _, b := range []*screen.Button{p.Slip, p.Doses, p.Remind} {
		if b != nil {
			out = append(out, *b)
		}
	}
	return out
}

// MoreButtons are seldom needed, and stay folded.
func (p ReadPage) MoreButtons() []screen.Button {
	var out []screen.Button
	if p.mayChangePlace() && !p.placeInDoubt() {
		out = append(out, p.PlaceButton())
	}
	if p.Paper != nil {
		out = append(out, *p.Paper)
	}
	if p.Settled() && p.Pay.Href != "" {
		out = append(out, screen.Button{Label: "看缴费记录", Href: p.Pay.Href})
	}
	return out
}

// mayChangePlace is false if the next step already offers the places.
func (p ReadPage) mayChangePlace() bool { return p.Choose && !p.nextLeadsTo("/prescription/places/") }

// placeInDoubt reports whether the resident has no place yet, or one that may fail her.
func (p ReadPage) placeInDoubt() bool {
	unchosen := p.Place == "" && p.Address == ""
	return unchosen || p.Short || p.Moving
}

func (p ReadPage) nextLeadsTo(path string) bool {
	return p.Next != nil && strings.HasPrefix(p.Next.Href, path)
}
