package feetype

import (
	"testing"

	"xiangyi/protocol/care/billing"
)

func TestAnUntypedItemGoesByNameAndUnit(t *testing.T) {
	for _, tt := range [][3]string{
		{"静脉输液", "瓶", "drip"}, {"肌内注射", "次", "intramuscular"}, {"一次性输液器", "套", "material-set"},
		{"皮试", "次", SkinTest}, {"出诊费", "次", "fee"}, {"换药费", "次", Treatment}, {"氧气吸入", "小时", Treatment},
		{"快速血糖测定", "次", Glucose}, {"血糖试纸", "条", Material}, {"尿常规", "", Urinalysis}, {"心电图电极", "片", Material},
	} {
		if got := Of(&billing.Price{Name: tt[0], Unit: tt[1]}).Code; got != tt[2] {
			t.Errorf("%s (%s) is %s, want %s", tt[0], tt[1], got, tt[2])
		}
	}
}
