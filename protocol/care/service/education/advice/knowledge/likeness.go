package knowledge

import (
	"maps"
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
	number    int // among those of all listed questions; its terms have it in termEntry.wordings
	aspects   []termID
	medicines []medication.Name
	general   bool    // it speaks of a medicine without naming one
	weight    float64 // of its terms and medicines
}

type listedQuestion struct {
	*Question
	number   int // among those of all articles
	wordings []wording
	answer   string // canonical
}

// names reports whether a wording names a medicine of which the predicate holds.
func (q *listedQuestion) names(is func(medication.Name) bool) bool {
	return slices.ContainsFunc(q.wordings, func(w wording) bool { return slices.ContainsFunc(w.medicines, is) })
}

// readWording replaces each medicine by the word 药, so that a long name does not outweigh what is asked about it. The terms
// are returned as text, aspects after a #, and are not yet in the wording.
func readWording(text string) (w *wording, terms []string) {
	text = clinical.FoldText(text)
	w = &wording{medicines: medication.Named(text)}
	for _, name := range w.medicines {
		text = strings.ReplaceAll(text, name.Word, "药")
	}
	w.general = len(w.medicines) == 0 && medication.Mentioned(text)
	text = canonical(text)
	terms = queryTerms(text)
	for _, m := range aspects().Locate(text) {
		if aspect := "#" + m.Concept; !slices.Contains(terms, aspect) {
			terms = append(terms, aspect)
		}
	}
	return w, terms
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
			listed := x.addQuestion(q)
			d.questions = append(d.questions, listed)
			for n := range listed.wordings {
				all = append(all, &listed.wordings[n])
			}
		}
	}
	for _, term := range slices.Sorted(maps.Keys(x.termIDs)) { // a sum of floats depends on its order
		weight := x.termWeight(term)
		for _, number := range x.term(term).wordings {
			all[number].weight += weight
		}
	}
}

func (x *Index) addQuestion(q *Question) listedQuestion {
	listed, inWordings := listedQuestion{Question: q, number: x.questions, answer: canonical(q.Answer)}, map[termID]bool{}
	x.questions++
	for _, text := range q.Wordings {
		x.byWording[plain(text)] = append(x.byWording[plain(text)], q)
		w, terms := readWording(text)
		w.number, w.weight = x.wordings, w.medicinesWeight()
		x.wordings++
		for _, term := range terms {
			id := x.addTerm(term)
			x.terms[id].wordings, inWordings[id] = append(x.terms[id].wordings, uint32(w.number)), true
			if isAspect(term) {
				w.aspects = append(w.aspects, id)
			}
		}
		for _, name := range w.medicines {
			inWordings[x.addTerm(medicineTerm(name))] = true
		}
		listed.wordings = append(listed.wordings, *w)
	}
	for id := range inWordings {
		x.terms[id].questions++
	}
	for _, term := range slices.Compact(slices.Sorted(slices.Values(terms(listed.answer)))) {
		if beginsWithIdeograph(term) {
			id := x.addTerm(term)
			x.terms[id].answers = append(x.terms[id].answers, uint32(listed.number))
		}
	}
	return listed
}

func isAspect(term string) bool { return term[0] == '#' }

func medicineTerm(name medication.Name) string { return "@" + name.Key }

// ownMedicine is 1 for the only listed question that names a medicine that was asked about, and less for one of several.
func (x *Index) ownMedicine(a *asked, q *listedQuestion) (share float64) {
	for _, name := range a.medicines {
		if q.names(func(listed medication.Name) bool { return listed.Key == name.Key }) {
			share = max(share, 1/math.Sqrt(float64(x.term(medicineTerm(name)).questions)))
		}
	}
	return share
}

// aboutOtherMedicines reports a listed question that is shown with a medicine's name, and has none that was asked about.
func (a *asked) aboutOtherMedicines(q *listedQuestion) bool {
	bothName := len(a.medicines) > 0 && len(q.wordings[0].medicines) > 0
	return bothName && !q.names(func(listed medication.Name) bool { return a.share(listed) != 0 })
}

func (x *Index) termWeight(term string) float64 {
	weight := idf(term, x.term(term).questions, x.questions)
	if isAspect(term) {
		return aspectWeight * weight
	}
	return weight
}

// asked is the resident's question, ready to be compared with every listed wording.
type asked struct {
	terms     []askedTerm
	has       []bool    // the same terms, by termID
	shared    []float64 // the weight of those that a listed wording has, by its number
	medicines []medication.Name
	weight    float64
	general   bool
	shares    map[string]float64 // by the key of a listed medicine; see share
}

type askedTerm struct {
	text   string
	weight float64
}

func (x *Index) readAsked(q Query, c *complaint) *asked {
	w, own := readWording(x.correctHomophones(clinical.FoldText(q.Text)))
	a := &asked{has: make([]bool, len(x.terms)), shared: make([]float64, x.wordings), shares: map[string]float64{}}
	earlier, earlierTerms := readWording(q.Earlier)
	a.medicines = append(w.medicines, earlier.medicines...)
	a.weight, a.general = w.medicinesWeight(), w.general
	for _, m := range c.implied {
		own = append(own, terms(m.keywords)...)
	}
	added := map[string]bool{}
	add := func(terms []string, share float64) {
		for _, term := range terms {
			if added[term] {
				continue
			}
			weight := share * x.termWeight(term)
			added[term], a.has[x.termIDs[term]] = true, true
			for _, number := range x.term(term).wordings {
				a.shared[number] += weight
			}
			a.terms = append(a.terms, askedTerm{term, weight})
			a.weight += weight
		}
	}
	add(own, 1)
	add(earlierTerms, earlierShare)
	return a
}

// share is how far a listed wording's medicine is one that was asked about. It is negative for a member of a class
// that was asked about.
func (a *asked) share(listed medication.Name) float64 {
	if len(a.medicines) == 0 {
		return 0
	}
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
	shared := a.shared[w.number]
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
	for _, id := range w.aspects {
		if !a.has[id] {
			fit *= otherAspect
		}
	}
	return fit
}

// answerShares gives for each listed question the share of the asked terms that its answer has. A number or a Latin word
// also counts as part of a longer one, so it is searched for.
func (x *Index) answerShares(a *asked) []float64 {
	shares := make([]float64, x.questions)
	for _, term := range a.terms {
		for _, number := range x.term(term.text).answers {
			shares[number] += term.weight
		}
		if beginsWithIdeograph(term.text) || isAspect(term.text) {
			continue
		}
		for i := range x.docs {
			for _, listed := range x.docs[i].questions {
				if strings.Contains(listed.answer, term.text) {
					shares[listed.number] += term.weight
				}
			}
		}
	}
	for i := range shares {
		shares[i] /= max(a.weight, 1)
	}
	return shares
}
