package insurer

import (
	"encoding/json"
	"fmt"
	"math/big"
	"strings"
	"time"
)

var beijing = time.FixedZone("CST", 8*60*60)

// Required fields. A suffix gives the type: # a number, @ a time; the others are strings.
const (
	envelopeFields = "infno msgid mdtrtarea_admvs recer_sys_code infver opter_type opter opter_name inf_time@ " +
		"fixmedins_code fixmedins_name"
	billFields = "psn_no mdtrt_cert_type mdtrt_cert_no med_type medfee_sumamt# psn_setlway mdtrt_id chrg_bchno " +
		"acct_used_flag insutype"
	saleFields = "med_list_codg fixmedins_hilist_id fixmedins_hilist_name fixmedins_bchno prsc_dr_name phar_name " +
		"phar_prac_cert_no mdtrt_sn manu_lotnum manu_date rx_flag trdn_flag rtal_docno sel_retn_cnt# sel_retn_time@ " +
		"sel_retn_opter_name"
)

// inputFields are by transaction and node; [] marks an array.
var inputFields = map[string]map[string]string{
	"9001": {"signIn": "opter_no mac ip"},
	"1101": {"data": "mdtrt_cert_type mdtrt_cert_no"},
	"2201": {"data": "psn_no insutype begntime@ mdtrt_cert_type mdtrt_cert_no ipt_otp_no atddr_no dr_name dept_code dept_name caty"},
	"2203": {
		"mdtrtinfo":  "mdtrt_id psn_no med_type begntime@",
		"diseinfo[]": "diag_type diag_srt_no diag_code diag_name diag_dept dise_dor_no dise_dor_name diag_time@ vali_flag",
	},
	"2204": {"feedetail[]": "feedetl_sn mdtrt_id psn_no chrg_bchno rx_circ_flag fee_ocur_time@ med_list_codg medins_list_codg " +
		"det_item_fee_sumamt# cnt# pric# bilg_dept_codg bilg_dept_name bilg_dr_codg bilg_dr_name hosp_appr_flag"},
	"2205": {"data": "mdtrt_id psn_no chrg_bchno"},
	"2202": {"data": "psn_no mdtrt_id ipt_otp_no"},
	"2206": {"data": billFields},
	"2207": {"data": billFields + " fulamt_ownpay_amt# overlmt_selfpay# preselfpay_amt# inscp_scp_amt#"},
	"2208": {"data": "setl_id mdtrt_id psn_no"},
	"5203": {"data": "setl_id mdtrt_id psn_no"},
	"2601": {"data": "psn_no omsgid oinfno"},
	"3201": {"data": "insutype clr_type setl_optins stmt_begndate stmt_enddate medfee_sumamt# fund_pay_sumamt# acct_pay# " +
		"fixmedins_setl_cnt#"},
	"2001": {"data": "psn_no insutype fixmedins_code med_type begntime@"},
	"5301": {"data": "psn_no"},
	"5302": {"data": "psn_no biz_appy_type"},
	"9101": {"fsUploadIn": "in filename fixmedins_code"},
	"9102": {"fsDownloadIn": "file_qury_no filename fixmedins_code"},
	"3202": {"data": "setl_optins file_qury_no stmt_begndate stmt_enddate medfee_sumamt# fund_pay_sumamt# cash_payamt# " +
		"fixmedins_setl_cnt#"},
	"1317": {"data": "fixmedins_code medins_list_codg updt_time page_num# page_size#"},
	"3301": {"data[]": "fixmedins_hilist_id fixmedins_hilist_name list_type med_list_codg begndate enddate"},
	"3401": {"deptinfo": departmentFields},
	"3402": {"deptinfo": departmentFields},
	"3505": {"selinfo": saleFields},
	"3506": {"selinfo": saleFields},
	"3507": {"data": "fixmedins_bchno inv_data_type"},
}

type object map[string]any

func (o object) text(name string) string {
	s, _ := o[name].(string)
	return s
}

func (o object) node(name string) object {
	m, _ := o[name].(map[string]any)
	return m
}

// rows lists the objects of an array whose name ends in [], or else the one object.
func (o object) rows(name string) (out []object) {
	name, isArray := strings.CutSuffix(name, "[]")
	if !isArray && o.node(name) != nil {
		return []object{o.node(name)}
	}
	list, _ := o[name].([]any)
	for _, item := range list {
		if row, ok := item.(map[string]any); ok && isArray {
			out = append(out, row)
		}
	}
	return out
}

// number is nil unless the field is a plain decimal.
func (o object) number(name string) *big.Rat {
	n, _ := o[name].(json.Number)
	if len(n) > 24 || strings.ContainsAny(string(n), "eE") {
		return nil
	}
	r, _ := new(big.Rat).SetString(string(n))
	return r
}

func (o object) fen(name string) int64 { return hundredths(o.number(name)) }

func hundredths(r *big.Rat) int64 {
	n, _ := json.Number(strings.Replace(r.FloatString(2), ".", "", 1)).Int64() // saturates
	return n
}

func (o object) require(fields string) error {
	for field := range strings.FieldsSeq(fields) {
		name := strings.TrimRight(field, "#@")
		ok := o.text(name) != ""
		switch field[len(field)-1] {
		case '#':
			ok = o.number(name) != nil
		case '@':
			_, err := time.Parse(time.DateTime, o.text(name))
			ok = err == nil
		}
		if !ok {
			return fmt.Errorf("参数[%s]不能为空，或格式错误", name)
		}
	}
	return nil
}

func (p *Platform) yuan(fen int64) any {
	text := big.NewRat(fen, 100).FloatString(2)
	if p.Dialect.Strings {
		return text
	}
	return json.Number(strings.TrimSuffix(text, "0")) // as a Java double prints: 12.5
}

const departmentFields = "hosp_dept_codg caty hosp_dept_name begntime@ itro dept_resper_name dept_resper_tel dept_estbdat@ " +
	"aprv_bed_cnt# poolarea_no dr_psncnt# phar_psncnt# nurs_psncnt# tecn_psncnt#"
