package homevisit

import (
	"net/url"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/screen"
)

// ConsentForm records a consent that a resident gives at the door. Its one value is the version of the text that was read.
type ConsentForm struct {
	offlineform.Form
	Purpose care.ConsentPurpose
	Text    any // see Ports.ConsentText
}

var consentForms = []ConsentForm{consentForm(care.ConsentBasic, "基本资料同意书"), consentForm(care.ConsentHealth, "健康信息同意书")}

func consentForm(purpose care.ConsentPurpose, title string) ConsentForm {
	return ConsentForm{Purpose: purpose, Form: offlineform.Form{
		Name:     "consent-" + string(purpose),
		Title:    title,
		Action:   "identity.consent",
		InPerson: true,
		Groups:   []offlineform.Group{{Controls: []offlineform.Control{{Field: screen.Field{Name: "version", Label: "所宣读告知书的版本"}}}}},
		Fixed:    func(time.Time) url.Values { return url.Values{"purpose": {string(purpose)}} },
	}}
}

// purposeOf is the consent that a form records; empty for a clinical form.
func purposeOf(form string) care.ConsentPurpose {
	for _, f := range consentForms {
		if f.Name == form {
			return f.Purpose
		}
	}
	return ""
}

// mayAsk reports whether a person was never asked for a consent, or agreed to a text that no longer counts.
func mayAsk(r protocol.Reader, person care.ID, purpose care.ConsentPurpose) (bool, error) {
	withdrawn, err := hasWithdrawn(r, person, purpose)
	if err != nil {
		return false, err
	}
	given, err := care.Consented(r, person, purpose)
	return !withdrawn && !given, err
}

func hasWithdrawn(r protocol.Reader, person care.ID, purpose care.ConsentPurpose) (bool, error) {
	c, asked, err := care.ConsentOf(r, person, purpose)
	return asked && !c.Given, err
}

// askedAtDoor reports whether a person is packed without health consent. Somebody who has withdrawn a consent is not.
func askedAtDoor(r protocol.Reader, person care.ID) (bool, error) {
	ask, err := mayAsk(r, person, care.ConsentHealth)
	if err != nil {
		return false, err
	}
	if !ask {
		return false, nil
	}
	withdrawn, err := hasWithdrawn(r, person, care.ConsentBasic)
	return !withdrawn, err
}

// formsBeforeConsent are the consents to ask for, and the clinical forms that need nothing from the chart.
func formsBeforeConsent(l *care.Look, person care.ID) (map[string]residentForm, error) {
	offered := map[string]residentForm{}
	for _, f := range offlineform.Of(l.Roster()) {
		fit, err := f.FitFor(care.WithoutProtected(l), person)
		if care.IsRefusal(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		wanted := !fit.Closed && f.Name != absenceForm.Name // nobody is there to agree
		if purpose := purposeOf(f.Name); purpose != "" {
			if wanted, err = mayAsk(l, person, purpose); err != nil {
				return nil, err
			}
		}
		if wanted {
			offered[f.Name] = residentForm{Fit: fit}
		}
	}
	return offered, nil
}

// consentDoubt keeps a late entry from replacing a decision that was recorded after packing.
func consentDoubt(r protocol.Reader, e *Entry) (string, error) {
	purpose := purposeOf(e.Form)
	if purpose == "" {
		return "", nil
	}
	open, err := mayAsk(r, e.Person, purpose)
	if err != nil {
		return "", err
	}
	if open {
		return "", nil
	}
	return "下载名单后，这项同意已另行登记或撤回", nil
}
