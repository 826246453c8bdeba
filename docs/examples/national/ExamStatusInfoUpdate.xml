<?xml version="1.0" encoding="UTF-8"?>
<POLB_IN224000UV01 ITSVersion="XML_1.0" xmlns="urn:hl7-org:v3">
 <id root="2.16.156.10011.2.5.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <creationTime value="20300107080000"/>
 <interactionId root="2.16.156.10011.2.5.1.2" extension="POLB_IN224000UV01"/>
 <processingCode code="P"/><processingModeCode/><acceptAckCode code="AL"/>
 <receiver typeCode="RCV"><device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="XIANGYI-01"/></id></device></receiver>
 <sender typeCode="SND"><device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="HOSPITAL"/></id></device></sender>
 <controlActProcess classCode="CACT" moodCode="EVN">
  <subject typeCode="SUBJ" contextConductionInd="false"><observationReport classCode="OBS" moodCode="EVN">
   <id><item root="2.16.156.10011.1.24" extension="XY0002"/></id><code/><text value="血脂"/><statusCode code="active"/><priorityCode/>
   <specimen typeCode="SPC" contextControlCode="OP"><specimen classCode="SPEC">
    <id root="2.16.156.10011.1.14" extension="B001"/><code code="01"><displayName value="血清"/></code>
    <subjectOf1 typeCode="SBJ"><specimenProcessStep classCode="SPECCOLLECT" moodCode="EVN"><verifier typeCode="VRF">
     <time/><modeCode code="SE02"><displayName value="标本采集"/><originalText value="标本采集"/></modeCode>
     <assignedEntity classCode="ASSIGNED">
      <id><item root="2.16.156.10011.1.4" extension="J07"/></id><assignedPerson classCode="PSN" determinerCode="INSTANCE"><name/></assignedPerson>
      <representedOrganization classCode="ORG" determinerCode="INSTANCE"><id><item root="2.16.156.10011.1.26" extension="30"/></id><name/></representedOrganization>
     </assignedEntity>
    </verifier></specimenProcessStep></subjectOf1>
   </specimen></specimen>
   <componentOf typeCode="COMP"><encounter classCode="ENC" moodCode="EVN">
    <id><item root="2.16.156.10011.1.11" extension="MZ01"/></id>
    <code code="1" codeSystem="2.16.156.10011.2.3.1.271"><displayName value="门诊"/></code><statusCode code="active"/>
    <subject typeCode="SBJ"><patient classCode="PAT">
     <id><item root="2.16.156.10011.2.5.1.4" extension="H001"/></id><patientPerson classCode="PSN" determinerCode="INSTANCE"><name/></patientPerson>
    </patient></subject>
    <location typeCode="LOC"><time/><serviceDeliveryLocation classCode="SDLOC">
     <location classCode="PLC" determinerCode="INSTANCE"><id><item extension="--"/></id><name/><asLocatedEntityPartOf classCode="LOCE">
      <location classCode="PLC" determinerCode="INSTANCE"><id><item extension="--"/></id><name/></location>
     </asLocatedEntityPartOf></location>
     <serviceProviderOrganization classCode="ORG" determinerCode="INSTANCE"><id><item extension="--"/></id><name/><asOrganizationPartOf classCode="PART">
      <wholeOrganization classCode="ORG" determinerCode="INSTANCE"><id><item extension="--"/></id><name/></wholeOrganization>
     </asOrganizationPartOf></serviceProviderOrganization>
    </serviceDeliveryLocation></location>
   </encounter></componentOf>
  </observationReport></subject>
 </controlActProcess>
</POLB_IN224000UV01>
