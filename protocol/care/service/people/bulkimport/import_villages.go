package bulkimport

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// villages are the stations that a list may name.
type villages struct {
	all []care.Found[care.Organisation]
	own protocol.Site // of whoever imports; empty for the county's staff

	byName map[string][]protocol.Site
}

// ownStation is the only village whose residents the actor may change.
func ownStation(r protocol.Reader, who care.Actor) (protocol.Site, error) {
	switch {
	case r.Site() != protocol.County:
		return r.Site(), nil
	case who.Role == care.Doctor:
		return care.StationOf(r, who.ID)
	}
	return "", nil
}

func readVillages(r protocol.Reader, who care.Actor) (*villages, error) {
	own, err := ownStation(r, who)
	if err != nil {
		return nil, fmt.Errorf("read the importer's station: %w", err)
	}
	places, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	if err != nil {
		return nil, fmt.Errorf("list the stations: %w", err)
	}
	v := &villages{own: own, byName: map[string][]protocol.Site{}}
	v.all = slices.DeleteFunc(places, func(f care.Found[care.Organisation]) bool { return f.Value.Site == "" })
	for _, f := range v.all {
		for _, name := range []string{string(f.Value.Site), villageName(f.Value.Name)} {
			v.byName[name] = append(v.byName[name], f.Value.Site)
		}
	}
	return v, nil
}

const villageWord = "村"

var stationSuffix = pattern("station-suffix")

// villageName is equal for 石坑村, 石坑村委会 and 石坑村卫生室.
func villageName(text string) string { return stationSuffix.ReplaceAllString(fold(text), "") }

// find resolves a cell. Without one, the row is of the importer's own village.
func (v *villages) find(cell string) (protocol.Site, error) {
	named := slices.Compact(slices.Concat(v.byName[strings.ToLower(cell)], v.byName[villageName(cell)]))
	switch {
	case cell == "":
		return v.own, nil
	case v.own != "" && (len(named) == 0 || slices.Contains(named, v.own)):
		return v.own, nil
	case len(named) == 1:
		return named[0], nil
	case len(named) > 1:
		return "", protocol.Refuse("village-unclear", "有几个卫生站都叫这个名字，请填写站点编号").OnField("home")
	}
	return "", protocol.Refuse("village-unknown", "没有这个卫生站。请先开站，或照“机构”里的名称或站点编号填写").OnField("home")
}

// inTitle is the site of the only village that a sheet's title names, as 石坑村居民健康档案 does.
func (v *villages) inTitle(title string) (site string) {
	for _, f := range v.all {
		name := villageName(f.Value.Name)
		if name == "" || !strings.Contains(fold(title), name+villageWord) {
			continue
		}
		if site != "" {
			return ""
		}
		site = string(f.Value.Site)
	}
	return site
}

func (v *villages) name(site protocol.Site) string {
	at := slices.IndexFunc(v.all, func(f care.Found[care.Organisation]) bool { return f.Value.Site == site })
	if at < 0 {
		return string(site)
	}
	return cmp.Or(v.all[at].Value.Name, string(site))
}

// villageField lets the county's staff name the village of a file that has no such column. It is nil for others.
func villageField(l *care.Look) (*screen.Field, error) {
	v, err := readVillages(l, l.Actor)
	if err != nil {
		return nil, err
	}
	if v.own != "" {
		return nil, nil
	}
	f := &screen.Field{Name: "home", Label: "所属村站", Type: "select", Optional: true}
	f.Hint, f.Options = "只在表格没有“所属村站”一列时选择", []screen.Option{{Label: "按表格"}}
	for _, place := range v.all {
		f.Options = append(f.Options, screen.Option{Value: string(place.Value.Site), Label: place.Value.Name})
	}
	return f, nil
}
