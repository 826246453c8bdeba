package prose

import (
	"os"
	"strings"
	"testing"

	"xiangyi/protocol/clinical"
)

// The wordings are those of a stopped dose, a skin test, the note's choices and the resident's question card.
func TestGeneratedAllergyWordingsAreReadWhole(t *testing.T) {
	starter, err := os.ReadFile("../../service/medicines/medicine/starter/medicines.txt")
	if err != nil {
		t.Fatal(err)
	}
	names := []string{"青霉素", "头孢", "磺胺", "链霉素", "解热镇痛药", "海鲜"}
	for row := range strings.Lines(string(starter)) {
		// Prescribing reads a product that the tables lack with the catalogue's names.
		if name, _, _ := strings.Cut(row, " "); strings.Contains(name, "注射") && !Allergens(name).Unread {
			names = append(names, name)
		}
	}
	for _, name := range append(names, "注射用头孢曲松钠") {
		for _, ending := range []string{
			"过敏（给药时出现反应）", "过敏（皮试阳性）", "过敏（给药时出现反应，皮试阳性，严重过敏反应）", clinical.SevereReaction,
			"（皮疹，面部肿胀，呼吸困难，休克）", "过敏" + clinical.AllergyDenial("阿司匹林"),
		} {
			if read := Allergens(name + ending); read.Unread || read.Allergic != clinical.Yes {
				t.Errorf("%s%s: %+v", name, ending, read)
			}
		}
	}
}
