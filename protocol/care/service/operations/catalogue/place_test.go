package catalogue

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestSiteAndOrganisationDefaultToTheStation(t *testing.T) {
	w, _ := newCounty(t)
	c := w.County()
	for _, tt := range []struct {
		id          care.ID
		typed, site protocol.Site
	}{{"v03", "", "v03"}, {"east", "v04", "v04"}} {
		c.Do(writes, "catalogue.organisation", OrganisationInput{ID: tt.id, Name: "卫生站", Type: TypeVillage, Site: tt.typed})
		c.Do(writes, "catalogue.terminal", TerminalInput{ID: tt.id, Name: "一号", Site: tt.site, Owner: care.OwnerPrimaryCare, Theme: "xiangyi"})
		c.Look(func(r protocol.Reader) error {
			o, err := organisation(r, tt.id)
			if err != nil {
				return err
			}
			kiosk, err := terminal(r, tt.id)
			if o.Site != tt.site || kiosk.Organisation != tt.id {
				t.Errorf("%s has site %q, and its terminal stands at %q", tt.id, o.Site, kiosk.Organisation)
			}
			return err
		})
	}
	c.Refused("site-fixed", writes, "catalogue.organisation", OrganisationInput{ID: "east", Name: "卫生站", Type: TypeVillage})
	c.Refused("site-taken", writes, "catalogue.organisation", OrganisationInput{ID: "v04", Name: "卫生站", Type: TypeVillage})
}

func TestFirstTerminalIsPrefilledWithAFreeID(t *testing.T) {
	w, _ := newCounty(t)
	c := w.County()
	c.Do(writes, "catalogue.organisation", OrganisationInput{ID: "v03", Name: "卫生站", Type: TypeVillage})
	for site, want := range map[string]string{"v03": "v03-kiosk", "v01": "", "": ""} {
		form := caretest.Show[FormPage](c, writes, "catalogue.terminal-new", map[string]string{"site": site}).Form
		if got := form.Fields[0].Value; got != want {
			t.Errorf("site %q: ID %q, want %q", site, got, want)
		}
		for _, f := range form.Fields {
			if f.Name == "owner" && f.Value != care.OwnerPrimaryCare {
				t.Errorf("site %q: the owner is %q", site, f.Value)
			}
		}
	}
}
