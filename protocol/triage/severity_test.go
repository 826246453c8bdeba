package triage

import (
	"flag"
	"fmt"
	"maps"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"xiangyi/protocol/clinical"
)

var update = flag.Bool("update", false, "train the models again, and write their weights to data/")

type example struct {
	features []string
	label    float64
}

func featuresOf(c Case) []string {
	return Default().gather(Default().read(c), c, background).features()
}

// plainComplaints puts everyday symptoms into everyday sentences. The labelled cases are nearly half emergencies, and
// from them alone the model would take words like 今天 or 我妈 for danger.
func plainComplaints() (out []example) {
	frames := strings.Fields(`今天一起来就%s，现在还是这样 我妈说她%s，想来看一下 这两天%s，人不太舒服 昨晚开始%s，到现在没好
		今日朝早开始%s，唔知点算 %s，一阵一阵的，有点难受 下午干完活回来就%s了 他吃了饭以后说%s 早上%s，吃了药`)
	for i, symptom := range strings.Fields(`头痛 头疼 头晕 头昏 肚子疼 肚子痛 肚子胀 胃不舒服 想吐 恶心 腰疼 背痛 腿疼
		脖子疼 肩膀疼 牙疼 咳嗽 喉咙痛 没力气 手疼 身上痒 拉肚子 发烧`) {
		for j, frame := range frames {
			c := Case{Text: fmt.Sprintf(frame, symptom), Patient: clinical.Patient{
				Age: clinical.AgeYears(5 + (i*7+j*19)%75), Sex: clinical.Male + clinical.Sex((i+j)%2),
			}}
			out = append(out, example{features: featuresOf(c)})
		}
	}
	return out
}

// wordsOnly drops the findings of an example. The rules were tuned on the training cases, so their findings alone
// would explain the labels, and the model is needed exactly where the rules find nothing.
func wordsOnly(x example) example {
	context := strings.Fields("child infant newborn pregnant old denial stable chronic well better mild acute sudden")
	x.features = slices.DeleteFunc(slices.Clone(x.features), func(f string) bool {
		return f[0] < utf8.RuneSelf && !slices.Contains(context, f) && !strings.HasPrefix(f, "clause:")
	})
	return x
}

// parameter is a feature's weight during training.
type parameter struct {
	weight, rate float64
	seen         [2]float64 // by label
}

// train fits by gradient descent with an L2 penalty. A feature learns faster the more one-sided its counts are.
// It is deterministic.
func train(examples []example) weights {
	const epochs, rate, penalty = 40, 0.36, 0.04
	type row struct {
		parameters   []*parameter
		label, scale float64
	}
	var rows []row
	var total [2]float64
	parameters := map[string]*parameter{}
	for _, x := range examples {
		for _, f := range x.features {
			if parameters[f] == nil {
				parameters[f] = &parameter{}
			}
			parameters[f].seen[int(x.label)]++
			total[int(x.label)]++
		}
		for _, view := range []example{x, wordsOnly(x)} {
			r := row{label: x.label, scale: featureScale(view.features)}
			for _, f := range view.features {
				r.parameters = append(r.parameters, parameters[f])
			}
			rows = append(rows, r)
		}
	}
	for _, p := range parameters {
		p.rate = 0.3 + math.Abs(math.Log((p.seen[1]+1)/total[1]*total[0]/(p.seen[0]+1)))
	}
	bias := 0.0
	for range epochs {
		for i := range rows {
			r, sum := rows[i*7919%len(rows)], 0.0 // a prime stride mixes the classes
			for _, p := range r.parameters {
				sum += p.weight
			}
			step := rate * (r.label - 1/(1+math.Exp(-bias-sum*r.scale)))
			bias += step / 10
			for _, p := range r.parameters {
				p.weight += step * r.scale * p.rate
			}
		}
		for _, p := range parameters {
			p.weight *= 1 - rate*penalty
		}
	}
	w := weights{"bias": bias}
	for f, p := range parameters {
		if math.Abs(p.weight) >= 0.2 {
			w[f] = p.weight
		}
	}
	return w
}

// TestSeverityModelOnHeldOutCases cross-validates the model alone in five folds.
func TestSeverityModelOnHeldOutCases(t *testing.T) {
	if testing.Short() {
		t.Skip("trains several models")
	}
	talk := newChatter(t)
	var all, wordy []example
	for _, c := range readCases(t, tuningCases) {
		x := example{features: featuresOf(c.Case)}
		if c.urgency == "e" {
			x.label = 1
		}
		all = append(all, x)
		wordy = append(wordy, example{featuresOf(talk.wrap(c.Case)), x.label})
	}
	plain := plainComplaints()
	for range 1200 {
		plain = append(plain, example{features: featuresOf(talk.enquiry())})
	}
	for range 200 {
		plain = append(plain, example{features: featuresOf(talk.minorIllness())})
	}
	plain = append(plain, talk.online(t)...)
	var raised, total [2]int
	for fold := range 5 {
		rest := slices.Clone(plain)
		for i, x := range all {
			if i%5 != fold {
				rest = append(rest, x, wordy[i])
			}
		}
		w := train(rest)
		for i := fold; i < len(all); i += 5 {
			if total[int(all[i].label)]++; w.logOdds(all[i].features) >= 0 {
				raised[int(all[i].label)]++
			}
		}
	}
	t.Logf("raises %d of %d emergencies and %d of %d others", raised[1], total[1], raised[0], total[0])
	if raised[1]*100 < total[1]*60 || raised[0]*100 > total[0]*15 {
		t.Error("want at least 60 % and at most 15 %")
	}
	if *update {
		writeWeights(t, "data/severity.txt", "SeverityModel", train(slices.Concat(all, wordy, plain)))
	}
}

func writeWeights(t *testing.T, file, test string, w weights) {
	var out strings.Builder
	fmt.Fprintf(&out, "# Generated from model-labelled cases: go test ./protocol/triage -run %s -update\n", test)
	for line := range slices.Chunk(slices.Sorted(maps.Keys(w)), 10) {
		for i, f := range line {
			line[i] = fmt.Sprintf("%s=%.2f", f, w[f])
		}
		fmt.Fprintln(&out, strings.Join(line, " "))
	}
	if err := os.WriteFile(file, []byte(out.String()), 0o644); err != nil {
		t.Fatal(err)
	}
}
