<PersonFeed xmlns="http://www.chiss.org.cn/rhin/2015">
  <person>
    <identifier><system value="urn:oid:2.16.156.10011.2.5.1.4"/><value value="{{.ID}}"/></identifier>
    {{if eq .DocumentType "01"}}<identifier><system value="urn:oid:2.16.156.10011.1.3"/><value value="{{.Number}}"/></identifier>{{end}}
    <name value="{{.Name}}"/>
    {{with .Birth}}<birthTime value="{{.}}"/>{{end}}
    {{with .Sex}}<gender value="{{.}}"/>{{end}}
    {{with .Address}}<address><text value="{{.}}"/></address>{{end}}
    {{with .Phone}}<telecom><use value="Telephone"/><value value="{{.}}"/></telecom>{{end}}
    {{with .Died}}<deceasedTime value="{{.}}"/>{{end}}
  </person>
</PersonFeed>
