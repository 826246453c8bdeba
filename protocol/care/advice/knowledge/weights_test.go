package knowledge

import (
	"flag"
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "rewrite data/weights.txt")

// trainingFiles hold the project's own questions. held-out.txt stays out, so that TestAccuracy measures unseen ones.
var trainingFiles = []string{"training.txt", "questions.txt", "tuning.txt"}

const weightsHeader = `# factor of evidence.go | weight. Generated from the project's own fictional questions; do not edit.
# go test ./protocol/care/advice/knowledge -run TestWeights -update
`

// example is one candidate for one question.
type example struct {
	factors []factor
	right   bool
}

func examplesOf(x *Index, question string, right []string) (out []example) {
	c, traits := x.interpret(question), ReadCues(question).Traits
	all := contenders(x.candidates(c, traits))
	c.weigh(all, traits)
	for i := range all {
		out = append(out, example{c.evidence(&all[i], all, traits), slices.Contains(right, all[i].ID)})
	}
	return out
}

// trainingExamples gives the candidates for the labelled questions, and for each article's title as a question.
func trainingExamples(t *testing.T, x *Index) (out []example) {
	known := map[string]bool{"-": true}
	for _, a := range starters() {
		known[a.ID] = true
		out = append(out, examplesOf(x, a.Title, []string{a.ID})...)
	}
	for _, file := range trainingFiles {
		for _, row := range labelledRows(file) {
			right := strings.Fields(row[1])
			if slices.ContainsFunc(right, func(id string) bool { return !known[id] }) {
				t.Fatalf("%s: unknown article in %q", file, row)
			}
			out = append(out, examplesOf(x, row[0], right)...)
		}
	}
	return out
}

// fit is L2-regularised logistic regression by Newton's method, from zero weights.
func fit(t *testing.T, examples []example) []float64 {
	const penalty, maxSteps, tolerance = 0.5, 50, 1e-9
	n := len(examples[0].factors)
	w := make([]float64, n)
	for range maxSteps {
		system := make([][]float64, n) // the Hessian, with the gradient as its last column
		for i := range system {
			system[i] = make([]float64, n+1)
			system[i][i], system[i][n] = penalty, penalty*w[i]
		}
		for _, e := range examples {
			sum := 0.0
			for i, f := range e.factors {
				sum += w[i] * f.value
			}
			p := 1 / (1 + math.Exp(-sum))
			for i, f := range e.factors {
				system[i][n] += (p - when(e.right)) * f.value
				for j, g := range e.factors {
					system[i][j] += p * (1 - p) * f.value * g.value
				}
			}
		}
		moved := 0.0
		for i, step := range solve(system) {
			w[i] -= step
			moved = max(moved, math.Abs(step))
		}
		if moved < tolerance {
			return w
		}
	}
	t.Fatal("the fit did not converge")
	return nil
}

// solve does Gauss-Jordan elimination on an augmented matrix. A positive definite one needs no pivoting.
func solve(system [][]float64) (x []float64) {
	for i, pivot := range system {
		for j, row := range system {
			if j == i {
				continue
			}
			scale := row[i] / pivot[i]
			for k := range row {
				row[k] -= scale * pivot[k]
			}
		}
	}
	for i, row := range system {
		x = append(x, row[len(system)]/row[i])
	}
	return x
}

// TestWeights fails unless the shipped weights are those that the project's own questions give.
func TestWeights(t *testing.T) {
	const tolerance = 0.0051 // rounding to two decimals, and floating-point differences between processors
	examples := trainingExamples(t, starterIndex())
	fitted := fit(t, examples)
	text, same := weightsHeader, len(weights()) == len(fitted)
	for i, f := range examples[0].factors {
		text += fmt.Sprintf("%s | %.2f\n", f.name, fitted[i])
		same = same && math.Abs(weights()[f.name]-fitted[i]) <= tolerance
	}
	if *update {
		if err := os.WriteFile("data/weights.txt", []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if !same {
		t.Errorf("data/weights.txt is out of date; run with -update to write:\n%s", text)
	}
}
