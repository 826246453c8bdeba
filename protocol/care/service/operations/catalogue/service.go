package catalogue

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

//go:embed screens words
var screens embed.FS

// Service is what is offered and where.
func Service() care.Service {
	return care.Service{
		Name: "catalogue", Title: "服务目录", Screens: screens, Kinds: kinds(), Pages: pages(),
		Actions: []care.Action{draft(), submit(), giveBack(), online(), offline(), setTerminal(), retire(), setOrganisation(), follow(), setPrice(),
			confirmTypes(), submitSeveral(), onlineSeveral()},
		Contributes: []care.Contribution{editForms},
		Reactions:   []care.Reaction{introduce()},
		Views: []care.View{home(), items(), itemPage(), itemNew(), terminals(), terminalPage(), terminalNew(),
			organisations(), organisationPage(), organisationNew(), prices(), pricePage(), priceNew(), priceTypes()},
	}
}

func kinds() []care.Kind {
	return []care.Kind{
		care.ItemKind.Kind(),
		care.TerminalKind.Kind(),
		care.OrganisationKind.Kind(),
		billing.PriceKind.Kind(),
	}
}

var (
	operators = []care.Role{care.Operator}
	overseers = []care.Role{care.Supervisor}
	managers  = []care.Role{care.Operator, care.Supervisor}
	published = []protocol.Scope{protocol.CatalogueScope}
)

func pages() []care.Page {
	items := &care.Entry{Icon: "list-checks", Label: "服务事项", Order: 60}
	screensHere := &care.Entry{Icon: "tv", Label: "自助终端", Order: 62}
	places := &care.Entry{Icon: "hospital", Label: "机构", Order: 64}
	costs := &care.Entry{Icon: "file-text", Label: "收费标准", Order: 92}
	return []care.Page{
		{Path: "/catalogue/prices", Channels: "kiosk,desk,portal", View: "catalogue.prices", Template: "catalogue/prices", Title: "收费标准", Entry: costs},
		{Path: "/catalogue/prices/new", Channels: "portal", View: "catalogue.price-new", Template: "catalogue/form", Title: "登记收费标准", Back: "/catalogue/prices"},
		{Path: "/catalogue/prices/{id}", Channels: "portal", View: "catalogue.price-page", Template: "catalogue/form", Title: "收费标准", Back: "/catalogue/prices"},
		{Path: priceTypesPath, Channels: "portal", View: "catalogue.price-types", Template: "catalogue/price-types", Title: "核对项目类别", Back: "/catalogue/prices"},
		{Path: "/catalogue/items", Channels: "portal", View: "catalogue.items", Template: "catalogue/items", Title: "服务事项", Entry: items},
		{Path: "/catalogue/items/new", Channels: "portal", View: "catalogue.item-new", Template: "catalogue/item", Title: "起草服务事项", Back: "/catalogue/items"},
		{Path: "/catalogue/items/{id}", Channels: "portal", View: "catalogue.item", Template: "catalogue/item", Title: "服务事项", Back: "/catalogue/items"},
		{Path: "/catalogue/terminals", Channels: "desk,portal", View: "catalogue.terminals", Template: "catalogue/terminals", Title: "自助终端", Entry: screensHere},
		{Path: "/catalogue/terminals/new", Channels: "portal", View: "catalogue.terminal-new", Template: "catalogue/form", Title: "登记终端", Back: "/catalogue/terminals"},
		{Path: "/catalogue/terminals/{id}", Channels: "portal", View: "catalogue.terminal-page", Template: "catalogue/form", Title: "自助终端", Back: "/catalogue/terminals"},
		{Path: "/catalogue/places", Channels: "portal", View: "catalogue.places", Template: "catalogue/places", Title: "机构", Entry: places},
		{Path: "/catalogue/places/new", Channels: "portal", View: "catalogue.place-new", Template: "catalogue/form", Title: "登记机构", Back: "/catalogue/places"},
		{Path: "/catalogue/places/{id}", Channels: "portal", View: "catalogue.place", Template: "catalogue/form", Title: "机构", Back: "/catalogue/places"},
	}
}

var editForms = care.EditForms{
	{Action: "catalogue.draft", Kind: care.KindItem},
	{Action: "catalogue.terminal", Kind: care.KindTerminal},
	{Action: "catalogue.organisation", Kind: care.KindOrganisation},
	{Action: "catalogue.price", Kind: billing.KindPrice},
}
