package knowledge

import (
	"math"
	"slices"
	"strings"

	"xiangyi/protocol/care/service/education/advice/internal/medication"
	"xiangyi/protocol/clinical"
)

var aspects = vocabulary("aspects.txt")

const (
	aspectWeight      = 2.5  // of an aspect against a bigram that is as rare
	medicineWeight    = 10.0 // of any medicine: about two rare bigrams
	anyMedicineWeight = 6.0  // of a question about medicines in general
	shortWording      = 5.0  // added to each wording, so that a few common characters do not match a short one
	classShare        = 0.8  // of that, for a medicine's class
)

// wording is a question reduced to what it is compared by.
type wording struct {
	terms     []string // characters, bigrams, and aspects after a #
	medicines []medication.Name
	general   bool    // it speaks of a medicine without naming one
	weight    float64 // of all three
}

type listedQuestion struct {
	*Question
	wordings []*wording
	answer   string // canonical
}

// names reports whether a wording names a medicine of which the predicate holds.
func (q listedQuestion) names(is func(medication.Name) bool) bool {
	return slices.ContainsFunc(q.wordings, func(w *wording) bool { return slices.ContainsFunc(w.medicines, is) })
}

// readWording replaces each medicine by the word 药, so that a long name does not outweigh what is asked about it.
func readWording(text string) *wording {
	text = clinical.FoldText(text)
	w := &wording{medicines: medication.Named(text)}
	for _, name := range w.medicines {
		text = strings.ReplaceAll(text, name.Word, "药")
	}
	w.general = len(w.medicines) == 0 && medication.Mentioned(text)
	text = canonical(text)
	w.terms = queryTerms(text)
	for _, m := range aspects().Locate(text) {
		if aspect := "#" + m.Concept; !slices.Contains(w.terms, aspect) {
			w.terms = append(w.terms, aspect)
		}
	}
	return w
}

func (w *wording) medicinesWeight() float64 {
	if w.general {
		return anyMedicineWeight
	}
	return medicineWeight * float64(len(w.medicines))
}

// addQuestions indexes what the articles list.
func (x *Index) addQuestions() {
	var all []*wording
	for i := range x.docs {
		d := &x.docs[i]
		for _, q := range d.Listed() {
			listed, terms := listedQuestion{Question: q, answer: canonical(q.Answer)}, map[string]bool{}
			for _, text := range q.Wordings {
				x.byWording[plain(text)] = append(x.byWording[plain(text)], q)
				w := readWording(text)
				for _, term := range w.terms {
					terms[term] = true
				}
				for _, name := range w.medicines {
					terms[medicineTerm(name)] = true
				}
				listed.wordings, all = append(listed.wordings, w), append(all, w)
			}
			for term := range terms {
				x.questionsWith[term]++
			}
			d.questions = append(d.questions, listed)
			x.questions++
		}
	}
	for _, w := range all {
		w.weight = w.medicinesWeight()
		for _, term := range w.terms {
			w.weight += x.termWeight(term)
		}
	}
}

func medicineTerm(name medication.Name) string { return "@" + name.Key }

// ownMedicine is 1 for the only listed question that names a medicine that was asked about, and less for one of several.
func (x *Index) ownMedicine(a *asked, q listedQuestion) (share float64) {
	for _, name := range a.medicines {
		if q.names(func(listed medication.Name) bool { return listed.Key == name.Key }) {
			share = max(share, 1/math.Sqrt(float64(x.questionsWith[medicineTerm(name)])))
		}
	}
	return share
}

// aboutOtherMedicines reports a listed question that is shown with a medicine's name, and has none that was asked about.
func (a *asked) aboutOtherMedicines(q listedQuestion) bool {
	bothName := len(a.medicines) > 0 && len(q.wordings[0].medicines) > 0
	return bothName && !q.names(func(listed medication.Name) bool { return a.share(listed) != 0 })
}

func (x *Index) termWeight(term string) float64 {
	if term[0] == '#' {
		return aspectWeight * idf(term, x.questionsWith[term], x.questions)
	}
	return idf(term, x.questionsWith[term], x.questions)
}

// asked is the resident's question, ready to be compared with every listed wording.
type asked struct {
	terms     map[string]float64
	ordered   []string // the same terms, so that sums do not depend on a map's order
	medicines []medication.Name
	weight    float64
	general   bool
	shares    map[string]float64 // by the key of a listed medicine; see share
}

func (x *Index) readAsked(q Query, c *complaint) *asked {
	w := readWording(x.correctHomophones(clinical.FoldText(q.Text)))
	a := &asked{terms: map[string]float64{}, shares: map[string]float64{}}
	earlier := readWording(q.Earlier)
	a.medicines = append(w.medicines, earlier.medicines...)
	a.weight, a.general = w.medicinesWeight(), w.general
	for _, m := range c.implied {
		w.terms = append(w.terms, terms(m.keywords)...)
	}
	add := func(terms []string, share float64) {
		for _, term := range terms {
			if a.terms[term] == 0 {
				a.terms[term] = share * x.termWeight(term)
				a.weight += a.terms[term]
				a.ordered = append(a.ordered, term)
			}
		}
	}
	add(w.terms, 1)
	add(earlier.terms, earlierShare)
	return a
}

// share is how far a listed wording's medicine is one that was asked about. It is negative for a member of a class
// that was asked about.
func (a *asked) share(listed medication.Name) float64 {
	share, known := a.shares[listed.Key]
	switch {
	case known:
		return share
	case slices.ContainsFunc(a.medicines, func(n medication.Name) bool { return n.Key == listed.Key }):
		share = 1
	case slices.ContainsFunc(a.medicines, listed.Includes):
		share = classShare
	case slices.ContainsFunc(a.medicines, func(n medication.Name) bool { return n.Includes(listed) }):
		share = -1
	}
	a.shares[listed.Key] = share
	return share
}

// likeness is the cosine of the two sets of terms.
func (a *asked) likeness(w *wording) float64 {
	shared := 0.0
	for _, term := range w.terms {
		shared += a.terms[term]
	}
	for _, name := range w.medicines {
		shared += medicineWeight * max(a.share(name), 0)
	}
	if w.general && (a.general || len(a.medicines) > 0) {
		shared += anyMedicineWeight
	}
	if shared == 0 {
		return 0
	}
	return shared / math.Sqrt(a.weight*(w.weight+shortWording))
}

func (a *asked) medicineFit(w *wording) float64 {
	fit, isAsked := 1.0, func(name medication.Name) bool { return a.share(name) != 0 }
	if len(w.medicines) > 0 && !slices.ContainsFunc(w.medicines, isAsked) {
		return otherMedicine
	}
	if len(a.medicines) > 0 && len(w.medicines) == 0 && !w.general {
		return nearMedicine
	}
	for _, name := range w.medicines {
		if a.share(name) <= 0 {
			fit *= nearMedicine
		}
	}
	return fit
}

// aspectFit lowers a wording for each aspect that the question lacks.
func (a *asked) aspectFit(w *wording) float64 {
	fit := 1.0
	for _, term := range w.terms {
		if term[0] == '#' && a.terms[term] == 0 {
			fit *= otherAspect
		}
	}
	return fit
}

// shareIn is the share of the question's terms that a canonical text has.
func (a *asked) shareIn(text string) float64 {
	shared := 0.0
	for _, term := range a.ordered {
		if strings.Contains(text, term) {
			shared += a.terms[term]
		}
	}
	return shared / max(a.weight, 1)
}
