package identity

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/normal"
)

// A record's ID derives from the document that it was registered under, and never changes. When a typed number is
// corrected, the record gives that number up, and is linked to a new record under the right one.

// document is what a correction leaves as the person's document. A new identity number also gives sex and birth date.
func (in *Correction) document(r protocol.Reader, p *care.Person) (care.Document, error) {
	doc, typed := p.Document, normal.Text(in.Number)
	var err error
	switch {
	case in.NoDocument && typed != "":
		return doc, protocol.Refuse("document-both", "请填写新的证件号码，或者勾选删除，不要两样都选").OnField("number")
	case in.NoDocument:
		doc = care.Document{}
	case !normal.Blank(typed):
		if doc, err = care.ReadDocument(in.Type, typed, r.Now()); err != nil {
			return doc, err
		}
	}
	if doc != p.Document && p.SeenOnCard() {
		return doc, protocol.Refuse("from-card", "证件号码取自身份证，不能更改").OnField("number")
	}
	sex, _ := sexOf(in.Sex)
	unchanged := doc == p.Document && sex == p.Sex && in.Birth == p.KnownBirth()
	if doc.Type == care.DocumentCard && !p.SeenOnCard() && !unchanged {
		n, err := care.CardNumber(doc.Number, r.Now(), "number")
		if err != nil {
			return doc, err
		}
		estimateLeft := p.BirthEstimated() && in.Birth == p.BirthEstimate
		if estimateLeft && nearYear(p.Birth, n) {
			in.Birth = ""
		}
		if err := (Registration{Sex: in.Sex, Birth: in.Birth}).matchNumber(n, r.Now()); err != nil {
			return doc, err
		}
		in.Sex, in.Birth = n.Sex().Code(), n.Birth().String()
	}
	if doc == p.Document || doc.Number == "" {
		return doc, nil
	}
	holder, there, err := care.RecordOfDocument(r, doc)
	if err != nil || !there {
		return doc, err
	}
	if one, err := care.SamePerson(r, holder, in.Person); one || err != nil {
		return doc, err
	}
	return doc, protocol.Refuse("already-registered", "这个证件号已经有档案。是同一个人，请先删除填错的号码，再关联两份资料").
		OnField("number").Offer(Two{holder, in.Person}.path("compare"))
}

// putWithDocument is put with another document, or none. Every linked record gives the old number up.
func putWithDocument(d *care.Deed, person care.ID, p *care.Person, doc care.Document) error {
	old := p.Document
	if doc == old {
		return put(d, person, p)
	}
	replace := func(stored *care.Person) {
		stored.WrongNumber = stored.WrongNumber || old.Number != "" && stored.Document == old
		if stored.Document == old || stored.Document.Number == "" {
			stored.Document = doc
		}
	}
	if err := put(d, person, p, replace); err != nil {
		return err
	}
	records, err := care.StoredRecords(d, person)
	for i := 0; i < len(records) && err == nil; i++ {
		if f := &records[i]; old.Number != "" && f.Value.Document == old {
			replace(&f.Value)
			err = putStored(d, f.Ref.ID, &f.Value)
		}
	}
	if err != nil || old.Number == "" {
		return err
	}
	return endSessions(d, person) // the number's owner may have signed in by it on a phone
}

// followNumbers gives a corrected number its record. Only the county can tell that the number is free: a station that
// filed it would overwrite and link another village's resident after one wrong digit.
func followNumbers() care.Reaction {
	return care.Reaction{
		Name: "identity.numbers", Place: care.InCounty, Unread: true,
		On: []protocol.ActionName{"identity.edit", "identity.review-change", "conflict.resolve", "conflict.decide"},
		Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
			if strings.HasPrefix(string(c.Action), "conflict.") && c.About().Kind != care.KindResident {
				return nil, nil
			}
			in := care.AboutPerson{Person: c.About().ID}
			if id, _, err := unfiledNumber(r, in.Person); id == "" {
				return nil, err
			}
			return []care.Request{request(care.Machine("identity"), "identity.file-under-number", &in, "")}, nil
		},
	}
}

// unfiledNumber is the ID that a person's document leads to, unless that is one of their records.
func unfiledNumber(r protocol.Reader, person care.ID) (id care.ID, there bool, err error) {
	p, err := care.ReadOrNone(r, care.ResidentKind, person)
	if err != nil || p.Document.Number == "" || p.SeenOnCard() {
		return "", false, err
	}
	heads, err := r.Heads(care.ResidentKind.Ref(person))
	if err != nil {
		return "", false, err
	}
	if len(heads) > 1 { // the new record would copy one side, and override the decision
		return "", false, nil
	}
	if id, there, err = care.RecordOfDocument(r, p.Document); err != nil {
		return "", false, err
	}
	if one, err := care.SamePerson(r, id, person); one || err != nil {
		return "", false, err
	}
	return id, there, nil
}

func fileUnderNumber() care.Action {
	return care.Do(care.Action{
		Name: "identity.file-under-number", Title: "按更正后的证件号建档", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in care.AboutPerson) error {
		id, there, err := unfiledNumber(d, in.Person)
		if id == "" {
			return err
		}
		if there { // the station does not hold it, or it was registered in the meantime
			return tellOfMatch(d, Two{in.Person, id})
		}
		p, _, err := resident(d, in.Person)
		if err != nil {
			return err
		}
		seconds, err := care.Names(d, in.Person)
		if err != nil {
			return err
		}
		filed := care.Person{
			Name: p.Name, Sex: p.Sex, Birth: p.Birth, BirthEstimate: p.BirthEstimate, Document: p.Document,
			Home: p.Home, Vouched: p.Vouched, Registered: d.Now(),
		}
		if err := putStored(d, id, &filed); err != nil {
			return err
		}
		for _, second := range seconds {
			if err := say(d, Two{id, second}, true); err != nil {
				return err
			}
		}
		return follow(d, id, p.Home)
	})
}

// announceVacated tells all stations of an ID that no longer belongs to its number, since most do not hold the record.
func announceVacated() care.Reaction {
	return care.Reaction{
		Name: "identity.vacated", Place: care.InCounty, Unread: true,
		On: []protocol.ActionName{"identity.edit", "identity.check-card", "identity.review-change"},
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
			for _, w := range c.Writes {
				if w.Ref.Kind != care.KindResident {
					continue
				}
				p, _, err := care.StoredPerson(r, w.Ref.ID)
				if ignoreMissing(err) != nil {
					return nil, err
				}
				if p.WrongNumber {
					out = append(out, request(care.Machine("identity"), "identity.vacate", &care.AboutPerson{Person: w.Ref.ID}, ""))
				}
			}
			return out, nil
		},
	}
}

func vacate() care.Action {
	return care.Do(care.Action{
		Name: "identity.vacate", Title: "释放填错的证件号", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in care.AboutPerson) error {
		ref := care.VacatedRef(d, in.Person)
		if there, err := care.Exists(d, ref); there || err != nil {
			return err
		}
		draft := protocol.Draft{Ref: ref, Scopes: []protocol.Scope{protocol.CatalogueScope}}
		_, err := care.Write(d, care.VacatedKind, draft, &care.Vacated{At: d.Now()})
		if err != nil {
			return err
		}
		return askToCorrectRecipients(d, in.Person)
	})
}

// askToCorrectRecipients opens a task if the person has a visit. Only what has a care.SentIdentity is corrected
// without staff: not what went to a platform or the insurer's own terminal.
func askToCorrectRecipients(d *care.Deed, person care.ID) error {
	p, _, err := resident(d, person)
	if err != nil {
		return err
	}
	all, err := d.AllAbout(person)
	if err != nil {
		return err
	}
	visited := slices.ContainsFunc(all, func(h protocol.Head) bool { return h.Ref.Kind == chart.KindVisitNote })
	if !visited {
		return nil
	}
	t := care.Task{
		Site:   p.Home,
		About:  care.ResidentKind.Ref(person),
		Person: person,
		Words:  "证件号已更正。经 HL7 上传的病历会自动重发，直连医保的结算已交财务。其他途径或升级前上传的，请通知医院病案室和财务更正",
		Path:   "/identity/person/" + string(person),
	}
	if p.Home == "" || p.Home == protocol.County {
		t.For, t.Site = care.Supervisor, ""
	}
	return wrongNumberTask.Open(d, "number-"+care.VacatedRef(d, person).ID, t)
}
