package consult

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/discharge"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/sig"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/normal"
)

// HospitalNotice is the type of a HospitalDocument that holds only the facts of an unsigned message. It is stored as
// withdrawn, so that no reader takes it for proof of a first visit.
const HospitalNotice = "notice"

const maxFacts = 100
const maxDischargeDays = 180 // an older summary says little of what is taken now

// readFacts adds the facts of the document's prose, and matches its medicines with the catalogue. A form feed ends a section.
func readFacts(r protocol.Reader, d *documentreference.HospitalDocument) error {
	outdated := d.At.AddDate(0, 0, maxDischargeDays).Before(r.Now())
	leftOut := func(f documentreference.HospitalFact) bool {
		return normal.Blank(f.Name) || outdated && f.Fact == summary.Medicine
	}
	addCodedIngredients(d)
	d.Facts = slices.DeleteFunc(d.Facts, leftOut)
	coded := len(d.Facts)
	addProse(d, discharge.Read(d.Text))
	d.Facts = slices.DeleteFunc(d.Facts, leftOut)
	d.Text = strings.ReplaceAll(d.Text, "\f", "\n")
	if len(d.Facts) > maxFacts {
		return protocol.Refuse("document-long", "一份病历最多 100 项诊断、过敏和药品，请分成几份")
	}
	sent := slices.Clone(d.Facts)
	for i := range d.Facts {
		if err := matchProduct(r, &d.Facts[i]); err != nil {
			return err
		}
	}
	d.VoidContradictedOrders(sent, coded)
	return nil
}

// addCodedIngredients adds the known medicines within an order's name that the checks would not know as a whole.
func addCodedIngredients(d *documentreference.HospitalDocument) {
	for _, f := range d.Facts {
		if f.Fact != summary.Medicine || clinical.Drugs().Lookup(bareName(f.Name)) != nil {
			continue
		}
		for _, m := range discharge.Read(f.Name).Medicines {
			d.Facts = append(d.Facts, documentreference.HospitalFact{Fact: f.Fact, Name: m.Name, Sentence: f.Passage(), Stop: f.Stop})
		}
	}
}

func addProse(d *documentreference.HospitalDocument, read discharge.Reading) {
	for _, names := range read.Diagnoses {
		d.Facts = append(d.Facts, documentreference.HospitalFact{Fact: summary.Condition, Name: names})
	}
	for _, a := range read.Allergies {
		d.Facts = append(d.Facts, documentreference.HospitalFact{Fact: summary.Allergy, Name: a.Name, Sentence: a.Sentence})
	}
	if d.Type != DischargeSummary {
		return
	}
	for _, m := range read.Medicines {
		d.Facts = append(d.Facts, documentreference.HospitalFact{
			Fact:     summary.Medicine,
			Name:     m.Name,
			Detail:   m.Directions,
			Sentence: m.Sentence,
			Allergen: m.Allergen,
		})
	}
}

var afterName = regexp.MustCompile(`(.)(?:\(|` + sig.Amount + `(?:[^\p{Han}]|$)).*`)

// bareName leaves out a strength or remark, with which the checks would not know a name.
func bareName(name string) string { return afterName.ReplaceAllString(normal.Text(name), "$1") }

// matchProduct takes a product only by its full name and strength. Without a strength, the dose must be the mass of one piece.
func matchProduct(r protocol.Reader, f *documentreference.HospitalFact) error {
	name, bare := normal.Text(f.Name), bareName(f.Name)
	unread := f.Sentence != "" && f.Detail == ""
	lost := func(s clinical.Substance) bool { return !slices.Contains(clinical.Drugs().Lookup(bare), s.Code) }
	if f.Fact == summary.Medicine && !slices.ContainsFunc(clinical.Drugs().Mentioned(name[len(bare):]), lost) {
		f.Name, f.Detail = strings.Trim(bare, "* "), normal.Text(name[len(bare):]+" "+f.Detail)
	}
	d := sig.ReadDirections(f.Detail)
	n, unit := sig.Quantity(d.Each)
	if unread || n == 0 || d.Often == "" {
		return nil
	}
	byMass := strings.HasSuffix(unit, "g")
	if d.Strength != "" || byMass {
		m, err := chart.FindProduct(r, f.Name, cmp.Or(d.Strength, d.Each), "")
		if err != nil && !isRefusal(err) {
			return err
		}
		if dose := sig.Dose(&m.Value, d.Each); dose != "" {
			f.Name, f.Detail, f.Dosage, f.LongTerm = m.Value.Generic, "", d.Dosage, d.LongTerm
			f.Dosage.Medicine, f.Dosage.Dose = m.Ref.ID, dose
			if len(m.Value.Routes) == 1 {
				f.Dosage.Route = cmp.Or(d.Route, m.Value.Routes[0])
			}
			return nil
		}
	}
	if d.Strength == "" || byMass { // else only the text says what a piece holds
		f.Dosage, f.LongTerm = d.Dosage, d.LongTerm
		f.Dosage.Dose = protocol.Decimal(strconv.FormatFloat(n, 'f', -1, 64))
		f.Detail = string(f.Dosage.Dose) + " " + unit
	}
	return nil
}

var hospitalAdapter = care.StatementAdapter{
	Facts: []summary.Fact{summary.Allergy, summary.Condition, summary.Medicine},
	Kinds: []protocol.Kind{documentreference.KindHospitalDocument},
	Read:  hospitalStatements,
	Allergies: func(w *protocol.Write) (out []summary.Statement) {
		for _, f := range care.DecodeOrZero[documentreference.HospitalDocument](w.Value).Facts {
			if f.Fact == summary.Allergy {
				out = append(out, prose.StatedAllergies(f.Name)...)
			}
		}
		return out
	},
}

func hospitalStatements(r protocol.Reader, person care.ID, wanted []summary.Fact) (out []summary.Statement, _ error) {
	found, err := care.RecordsOf(r, documentreference.HospitalDocumentKind, person)
	if err != nil {
		return nil, err
	}
	for i := range found {
		doc, ref := found[i].Value.Migrated(&found[i].Record), found[i].Ref
		retracted, err := care.Retracted(r, ref) // a reaction's reader does not hide it
		if err != nil {
			return nil, err
		}
		if retracted {
			continue
		}
		if out, err = appendStatements(doc, out, r, ref, care.Locked(&found[i].Record), wanted); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func appendStatements(d *documentreference.HospitalDocument,
	out []summary.Statement, r protocol.Reader, source protocol.Ref, protected bool, wanted []summary.Fact,
) ([]summary.Statement, error) {
	for _, f := range d.Facts {
		if isCancellation(d) || !slices.Contains(wanted, f.Fact) {
			continue
		}
		read, err := factStatements(r, &f, d.At)
		if err != nil {
			return nil, err
		}
		for _, s := range read {
			parts := []string{string(f.Fact), s.Name, s.Detail, f.Detail, string(f.Dosage.Dose), f.Dosage.Often}
			if f.Fact == summary.Medicine && f.Stop { // which gives it an ID of its own
				parts[2] = string(summary.Stopped)
			}
			if f.Fact == summary.Medicine && f.Sentence != "" { // a corrected sentence needs a new decision
				parts = append(parts, f.Sentence)
			}
			s.ID = summary.DerivedID(source.ID, parts...)
			s.Person, s.Source, s.At, s.Position = d.Person, source, d.At, len(out)
			if f.Fact == summary.Medicine {
				s.At = d.MedicinesAt()
			}
			s.Reporter, s.Protected = summary.ByHospital, protected
			out = append(out, s)
		}
	}
	return out, nil
}

func isCancellation(d *documentreference.HospitalDocument) bool {
	return d.Withdrawn && d.Type != HospitalNotice
}

var deniedFact = regexp.MustCompile(`(?i)^(?:排除|除外|否认|未见|未发现|no |nk[dfm]?a\b)|已(?:排除|除外)|[(（]排除|ruled out`)

func factStatements(r protocol.Reader, f *documentreference.HospitalFact, at time.Time) (out []summary.Statement, _ error) {
	switch f.Fact {
	case summary.Medicine:
		s, err := f.Medicine(r, at)
		return []summary.Statement{s}, err
	case summary.Allergy:
		out = prose.StatedAllergies(f.Name)
		for i := range out {
			out[i].Passage = f.Sentence
		}
	case summary.Condition:
		for _, d := range prose.Diagnoses(discharge.WithoutNumbers(f.Name), f.Code) {
			out = append(out, prose.Condition(d))
		}
	}
	return slices.DeleteFunc(out, func(s summary.Statement) bool {
		asserted := s.Fact == summary.Allergy && s.Code != "" // its own parser has weighed any denial
		return s.Name == "" || !asserted && deniedFact.MatchString(s.Name)
	}), nil
}
